package org.kindling.tracker;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.util.concurrent.CompletableFuture;

/** Measures the memory in use. */
public final class Heap {
    private static final int SWEEPS = 4;
    private static final Cleaner CLEANER = Cleaner.create();

    private Heap() {}

    /** With the buffers outside the heap. A collection has freed those once the next one has cleaned anything. */
    public static long usedWithBuffers() {
        for (int i = 0; i < 2; i++) {
            CompletableFuture<Boolean> cleaned = new CompletableFuture<>();
            CLEANER.register(new Object(), () -> cleaned.complete(true));
            System.gc();
            cleaned.join();
        }
        return used()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    /** The bytes in use after garbage collection. */
    public static long used() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < SWEEPS; i++) {
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }
}
