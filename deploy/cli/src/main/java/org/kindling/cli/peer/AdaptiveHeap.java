package org.kindling.cli.peer;

import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.kindling.peer.boundary.Fact;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the heap of a peer process room while the peer is busy, and returns memory to the system when it is idle.
 *
 * <p>Rationale: the serial collector resizes the heap only in a full collection, which an idle peer does not reach for
 * hours. It also has one share of free space for both cases: a small one causes frequent pauses under load.
 */
final class AdaptiveHeap {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptiveHeap.class);

    /** Set in {@code peer.args}, so that it is off with those of an operator. */
    private static final String ENABLED = "kindling.adaptiveHeap";

    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";
    /** The values in {@code peer.args}. */
    private static final FreePercent IDLE = new FreePercent(15, 20);

    /**
     * For the first growth. Rationale: the young generation is a fixed share of the old one, and a collection of a
     * small one falls into the work on nearly every large block.
     */
    private static final FreePercent GROWING = new FreePercent(80, 85);

    private static final long GROWING_BYTES_MAX = 32L << 20;
    private static final FreePercent BUSY = new FreePercent(55, 85);
    /** With more in use, a full collection could delay a vote. */
    private static final long COLLECTED_BYTES_MAX = 256L << 20;

    private static final long INTERVAL_MILLIS = 1_000;

    private final Vertx vertx;
    private final LoadPhases phases = new LoadPhases();
    private volatile FreePercent free = IDLE;

    /** Free share of the old generation after a full collection. */
    private record FreePercent(int min, int max) {}

    private AdaptiveHeap(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Runs until Vert.x is closed; does nothing unless the launcher has enabled it. */
    static AdaptiveHeap start(Vertx vertx) {
        AdaptiveHeap heap = new AdaptiveHeap(vertx);
        if (Boolean.getBoolean(ENABLED)) {
            vertx.setPeriodic(INTERVAL_MILLIS, timer -> heap.endSecond());
        }
        return heap;
    }

    private void endSecond() {
        long heapBytes = Runtime.getRuntime().totalMemory();
        boolean hasGrown = free.equals(GROWING) && heapBytes > GROWING_BYTES_MAX;
        Optional<LoadPhases.Phase> next =
                phases.endSecond(heapBytes).or(() -> hasGrown ? Optional.of(LoadPhases.Phase.BUSY) : Optional.empty());
        next.ifPresent(phase -> inBackground(() -> enter(phase)));
    }

    private void inBackground(Runnable task) {
        vertx.executeBlocking(Executors.callable(task))
                .onFailure(failure -> LOG.debug("this JVM cannot adapt its heap", failure));
    }

    /** Receives the facts of the peer. */
    void count(Fact fact) {
        if (fact instanceof Fact.TipChanged tip) {
            phases.applied(tip.transactions());
        }
    }

    private synchronized void enter(LoadPhases.Phase phase) {
        Runtime jvm = Runtime.getRuntime();
        if (phase == LoadPhases.Phase.BUSY) {
            free = jvm.totalMemory() > GROWING_BYTES_MAX ? BUSY : GROWING;
            set(FREE_MAX, free.max);
            set(FREE_MIN, free.min);
            return;
        }
        if (!free.equals(IDLE)) {
            set(FREE_MIN, IDLE.min);
            set(FREE_MAX, IDLE.max);
            free = IDLE;
        }
        if (jvm.totalMemory() - jvm.freeMemory() <= COLLECTED_BYTES_MAX) {
            jvm.gc();
        }
    }

    /**
     * The order of calls matters: the JVM refuses a minimum above the maximum. Rationale for the reflection: not every
     * Java runtime has this class, and a peer runs without it.
     */
    private static void set(String option, int percent) {
        try {
            Class<? extends PlatformManagedObject> type =
                    Class.forName("com.sun.management.HotSpotDiagnosticMXBean").asSubclass(PlatformManagedObject.class);
            type.getMethod("setVMOption", String.class, String.class)
                    .invoke(ManagementFactory.getPlatformMXBean(type), option, Integer.toString(percent));
        } catch (ReflectiveOperationException e) {
            LOG.debug("this JVM cannot set {}", option, e);
        }
    }
}
