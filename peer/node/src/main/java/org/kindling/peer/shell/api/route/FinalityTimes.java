package org.kindling.peer.shell.api.route;

import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.kindling.api.chain.Assessment;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.FinalityTime;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.protocol.ledger.Height;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When blocks became final, since the start of the peer.
 *
 * <p>Rationale: the ledger does not contain these times. Of a block that was final before the first record, or that
 * became final here while the peer was catching up, only a time is known before which it was final.
 */
public final class FinalityTimes {
    private static final Logger LOG = LoggerFactory.getLogger(FinalityTimes.class);

    /** Steps of finality that are remembered; the oldest is dropped. */
    static final int STEPS_MAX = 8_192;

    /** @param isExact whether the peer was following the chain, so that it noticed finality when it was reached */
    private record Step(long timeMillis, boolean isExact) {}

    private final PeerAccess peer;
    private final PeerAccess.Subscription subscription;
    /** By the greatest height that was final then. Written on the peer's own thread. */
    private final NavigableMap<Long, Step> steps = new ConcurrentSkipListMap<>();

    public FinalityTimes(PeerAccess peer) {
        this.peer = peer;
        this.subscription = peer.listen(this::hear);
        record();
    }

    private void hear(Fact fact) {
        if (fact instanceof VotingFact.Finalised) {
            record();
        }
    }

    private void record() {
        peer.ask(this::add).onFailure(error -> LOG.debug("no time of finality: {}", error.toString()));
    }

    private boolean add(PeerView view) {
        long height = view.finality().lastHeight().value();
        steps.putIfAbsent(
                height, new Step(System.currentTimeMillis(), view.sync().isCaughtUp()));
        if (steps.size() > STEPS_MAX) {
            steps.pollFirstEntry();
        }
        return true;
    }

    /** The time of the block of the best chain at this height, if it is final. */
    FinalityTime of(Height height, Assessment assessment) {
        Map.Entry<Long, Step> reached =
                assessment.status() == Confirmation.FINAL ? steps.ceilingEntry(height.value()) : null;
        if (reached == null) {
            return FinalityTime.NONE;
        }
        Optional<Instant> time =
                Optional.of(Instant.ofEpochMilli(reached.getValue().timeMillis()));
        boolean isExact = reached.getValue().isExact() && !reached.getKey().equals(steps.firstKey());
        return isExact ? new FinalityTime(time, Optional.empty()) : new FinalityTime(Optional.empty(), time);
    }

    /** Ends the subscription to facts. */
    public void close() {
        subscription.cancel();
    }
}
