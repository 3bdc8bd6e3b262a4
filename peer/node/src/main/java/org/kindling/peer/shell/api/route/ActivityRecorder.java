package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.JsonShapes;
import org.kindling.peer.shell.api.request.ApiReply;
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

    /**
     * The state of the peer at one time.
     *
     * @param transactions number of transactions in the blocks above the height of the previous sample; empty if there
     *     is no previous sample, or more than {@link #BLOCKS_MAX} of these blocks
     * @param waiting number of transactions in the mempool
     */
    record Sample(
            long timeMillis, Height height, OptionalLong transactions, int links, int waiting, boolean isCaughtUp) {}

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
                System.currentTimeMillis(),
                view.head().height(),
                transactions(view),
                view.links().size(),
                view.mempoolSize(),
                view.sync().isCaughtUp()));
        if (samples.size() > SAMPLES_MAX) {
            samples.remove();
        }
        return samples.size();
    }

    private OptionalLong transactions(PeerView view) {
        Sample previous = samples.peekLast();
        long head = view.head().height().value();
        if (previous == null || head - previous.height().value() > BLOCKS_MAX) {
            return OptionalLong.empty();
        }
        long count = 0;
        for (long height = previous.height().value() + 1; height <= head; height++) {
            count += view.headerAt(Height.of(height)).orElseThrow().transactionCount();
        }
        return OptionalLong.of(count);
    }

    /** Answers with all samples, oldest first. */
    public void answer(RoutingContext context) {
        ApiReply.with(context, peer.ask(view -> List.copyOf(samples)), ActivityRecorder::shape);
    }

    private static JsonObject shape(List<Sample> recorded) {
        JsonArray list = new JsonArray();
        for (Sample sample : recorded) {
            JsonObject shape = new JsonObject()
                    .put("time", JsonShapes.time(sample.timeMillis()))
                    .put("height", sample.height().value())
                    .put("links", sample.links())
                    .put("waiting", sample.waiting())
                    .put("caughtUp", sample.isCaughtUp());
            sample.transactions().ifPresent(count -> shape.put("transactions", count));
            list.add(shape);
        }
        return new JsonObject().put("stepSeconds", STEP_SECONDS).put("samples", list);
    }

    public void close() {
        vertx.cancelTimer(timer);
    }
}
