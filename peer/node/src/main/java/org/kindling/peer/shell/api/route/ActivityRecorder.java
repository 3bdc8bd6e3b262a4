package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.api.status.ActivityAnswer;
import org.kindling.api.status.ActivityAnswer.Sample;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.protocol.ledger.Height;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples of height, links and transactions at a fixed interval, for the last hour.
 *
 * <p>The samples are read and written on the peer's own thread only.
 */
public final class ActivityRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ActivityRecorder.class);

    /**
     * New blocks between two samples whose transactions are counted. Rationale: the headers of that many blocks are in
     * memory; only a peer that syncs receives more.
     */
    static final int BLOCKS_MAX = 512;

    /** Time between two samples. */
    static final int STEP_SECONDS = 10;

    /** An hour; the oldest sample is dropped. */
    public static final int SAMPLES_MAX = 360;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final long timer;

    /** Takes the first sample at once. */
    public ActivityRecorder(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
        this.timer = vertx.setPeriodic(
                0,
                TimeUnit.SECONDS.toMillis(STEP_SECONDS),
                due -> sample().onFailure(
                                error -> LOG.debug("no sample of the peer's activity: {}", error.toString())));
    }

    /** Adds a sample now; completes with the number of samples. */
    public Future<Integer> sample() {
        return peer.ask(this::add);
    }

    private int add(PeerView view) {
        samples.add(new Sample(
                Instant.ofEpochMilli(System.currentTimeMillis()),
                view.head().height().value(),
                view.links().size(),
                view.mempoolSize(),
                view.sync().isCaughtUp(),
                transactions(view)));
        if (samples.size() > SAMPLES_MAX) {
            samples.remove();
        }
        return samples.size();
    }

    /** In the blocks since the previous sample; empty if there is none, or more than {@link #BLOCKS_MAX} of them. */
    private Optional<Long> transactions(PeerView view) {
        Sample previous = samples.peekLast();
        long head = view.head().height().value();
        if (previous == null || head - previous.height() > BLOCKS_MAX) {
            return Optional.empty();
        }
        long count = 0;
        for (long height = previous.height() + 1; height <= head; height++) {
            count += view.headerAt(Height.of(height)).orElseThrow().transactionCount();
        }
        return Optional.of(count);
    }

    public Future<ActivityAnswer> samples() {
        return peer.ask(view -> new ActivityAnswer(STEP_SECONDS, List.copyOf(samples)));
    }

    public void close() {
        vertx.cancelTimer(timer);
    }
}
