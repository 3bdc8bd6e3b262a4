package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.peer.shell.tracker.TrackerClient;
import org.kindling.peer.shell.workers.Workers;

/**
 * What all peers of one process share: event loops, worker threads, the tracker client and the outbound proxy.
 *
 * <p>Rationale: one process may run hundreds of peers, and each costs its ledger and its links; threads of its own
 * would be too much.
 *
 * @param clock the time of the peers' cores and services
 * @param delays turns the milliseconds for which one of their timers is set into those of the machine
 */
public record Facilities(
        Vertx vertx,
        Workers workers,
        TrackerClient trackers,
        WayOut wayOut,
        InstantSource clock,
        LongUnaryOperator delays) {
    /**
     * Vert.x logs the stack of an event loop that is blocked for longer than this; a lower limit is reached at startup
     * on a busy machine.
     */
    private static final int BLOCKED_SECONDS = 30;
    /** The same for a worker thread; the first start with a long history takes minutes. */
    private static final int WORKER_BLOCKED_HOURS = 24;

    /** Rationale: no file is served, and the cache would stay in the temporary directory after SIGKILL. */
    private static final FileSystemOptions WITHOUT_FILE_CACHE =
            new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);

    /** With the time of the machine. */
    public Facilities(Vertx vertx, Workers workers, TrackerClient trackers, WayOut wayOut) {
        this(vertx, workers, trackers, wayOut, InstantSource.system(), LongUnaryOperator.identity());
    }

    public static Facilities open() {
        return open(WayOut.DIRECT);
    }

    /** @param wayOut how all outbound connections of this process leave the machine */
    public static Facilities open(WayOut wayOut) {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setFileSystemOptions(WITHOUT_FILE_CACHE)
                .setMaxEventLoopExecuteTimeUnit(TimeUnit.SECONDS)
                .setMaxEventLoopExecuteTime(BLOCKED_SECONDS)
                .setMaxWorkerExecuteTimeUnit(TimeUnit.HOURS)
                .setMaxWorkerExecuteTime(WORKER_BLOCKED_HOURS)
                .setWarningExceptionTimeUnit(TimeUnit.SECONDS)
                .setWarningExceptionTime(BLOCKED_SECONDS));
        return new Facilities(vertx, Workers.ofCores(), TrackerClient.open(vertx, wayOut), wayOut);
    }

    /** The same threads with another time, for tests. Sockets keep the time of the machine. */
    public Facilities withTime(InstantSource otherClock, LongUnaryOperator otherDelays) {
        return new Facilities(vertx, workers, trackers, wayOut, otherClock, otherDelays);
    }

    /** Call this after the last peer is closed; it closes the event loops too. */
    public Future<Void> close() {
        trackers.close();
        workers.close();
        return vertx.close();
    }
}
