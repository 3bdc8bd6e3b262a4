package org.kindling.peer.lab.fault;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;

/**
 * A Byzantine peer. It behaves correctly for 75 seconds, then sends a false message on every link once a second: forged
 * transactions, blocks with valid proof of work and a wrong state root, and blocks without work. From the start it also
 * adds invented peer records to its answers.
 *
 * <p>It wraps a production peer. Rationale: without a correct handshake it would lose its links before its first false
 * message.
 */
public final class LyingPeer implements Actor {
    private static final Duration LIE_PERIOD = Duration.ofSeconds(1);
    /** Long enough to be asked for peers and to receive a block to forge from. */
    private static final Duration HONEST_PHASE = Duration.ofSeconds(75);

    private static final int DECEIVED_ONE_IN = 4;

    private final Actor inner;
    private final Forgery forgery;
    private final FaultCounts faultCounts;
    private final TreeSet<LinkId> settledLinks = new TreeSet<>();
    private Message.@Nullable CompactBlock template;
    private Instant innerWakeAt = Instant.MIN;
    private Instant nextLieAt;
    private long lies;
    private boolean hasInventedRecord;

    /**
     * @param inner the production peer
     * @param victim the account that forged transactions claim to spend from
     */
    public LyingPeer(
            Actor inner,
            PeerSetup setup,
            PublicKey victim,
            SplittableRandom random,
            FaultCounts faultCounts,
            Instant now) {
        this.inner = inner;
        this.forgery = new Forgery(setup.spec().id(), setup.spec().rulesId(), setup.key(), victim, random);
        this.faultCounts = faultCounts;
        this.nextLieAt = now.plus(HONEST_PHASE);
    }

    /** Ids of all forged blocks and transactions. */
    public Set<Hash> forged() {
        return forgery.forgedIds();
    }

    @Override
    public PeerView view() {
        return inner.view();
    }

    @Override
    public Step step(Instant now, Event event) {
        List<Action> actions = new ArrayList<>();
        if (!(event instanceof Event.TimerFired) || !now.isBefore(innerWakeAt)) {
            Step honest = inner.step(now, event);
            innerWakeAt = honest.wakeAt();
            honest.actions().forEach(action -> actions.add(tampered(action)));
        }
        track(event, actions);
        if (!now.isBefore(nextLieAt)) {
            nextLieAt = now.plus(LIE_PERIOD);
            settledLinks.forEach(link -> actions.add(lie(link)));
        }
        return new Step(actions, innerWakeAt.isBefore(nextLieAt) ? innerWakeAt : nextLieAt);
    }

    /** Tracks the settled links and the newest honest block. */
    private void track(Event event, List<Action> actions) {
        if (event instanceof Event.MessageReceived received) {
            if (received.message() instanceof Message.Hello) {
                settledLinks.add(received.link());
            } else if (received.message() instanceof Message.CompactBlock compact) {
                template = compact;
            }
        } else if (event instanceof Event.Disconnected gone) {
            settledLinks.remove(gone.link());
        }
        for (Action action : actions) {
            if (action instanceof Action.Close close) {
                settledLinks.remove(close.link());
            }
        }
    }

    /**
     * Adds an invented record to the first list of peers it sends, and later to every list on every fourth link.
     *
     * <p>Rationale: a peer that gets an invented record closes the link, and some links must last for the other false
     * messages.
     */
    private Action tampered(Action action) {
        if (action instanceof Action.Send send
                && (!hasInventedRecord || send.link().number() % DECEIVED_ONE_IN == 0)
                && send.message() instanceof Message.Peers peers
                && peers.records().size() < Message.RECORDS_MAX) {
            List<PeerRecord> records = new ArrayList<>(peers.records());
            records.add(forgery.record(inner.view().self()));
            hasInventedRecord = true;
            faultCounts.count("lie-record");
            return new Action.Send(send.link(), new Message.Peers(records, peers.reach()));
        }
        return action;
    }

    private Action lie(LinkId link) {
        Message.CompactBlock honest = template;
        long kind = lies++ % 3;
        if (honest == null || kind == 0) {
            faultCounts.count("lie-transaction");
            return new Action.Send(link, new Message.Transactions(List.of(forgery.transaction(lies))));
        }
        faultCounts.count(kind == 1 ? "lie-state" : "lie-work");
        return new Action.Send(
                link, kind == 1 ? forgery.blockWithWrongState(honest) : forgery.blockWithoutWork(honest));
    }
}
