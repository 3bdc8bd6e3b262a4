package org.kindling.cli.lifecycle;

import java.lang.ref.WeakReference;
import org.kindling.localnet.process.Daemons;

/**
 * Throws an {@link OutOfMemoryError} on its own thread when the heap stays full.
 *
 * <p>Rationale: while a collection frees a few bytes, the serial collector throws none, and the process does little but
 * collect. This also notices a full heap whose errors are caught and never logged.
 */
final class MemoryWatch {
    private static final long INTERVAL_MILLIS = 1_000;

    /** The maximum includes a survivor space of 3.5 %, which new objects cannot use. */
    private static final double FULL_SHARE = 0.94;

    private static final int FULL_SAMPLES_MAX = 5;

    private MemoryWatch() {}

    static void start() {
        Daemons.named("memory-watch").newThread(MemoryWatch::run).start();
    }

    private static void run() {
        int fullSamples = 0;
        while (!ShutdownSignal.isRequestedWithin(INTERVAL_MILLIS)) {
            fullSamples = isFull() ? fullSamples + 1 : 0;
            if (fullSamples >= FULL_SAMPLES_MAX && collect() && isFull()) {
                throw new OutOfMemoryError("the heap stays full");
            }
        }
    }

    private static boolean isFull() {
        Runtime jvm = Runtime.getRuntime();
        return jvm.totalMemory() - jvm.freeMemory() > FULL_SHARE * jvm.maxMemory();
    }

    /** @return false if this JVM ignores the request */
    private static boolean collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        Runtime.getRuntime().gc();
        return garbage.get() == null;
    }
}
