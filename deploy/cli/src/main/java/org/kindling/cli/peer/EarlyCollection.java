package org.kindling.cli.peer;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.ref.Reference;
import java.util.Optional;

/**
 * Starts a collection of the young generation between two blocks, if it would otherwise fall into the next one.
 *
 * <p>Rationale: a collection copies all waiting transactions, which takes longer than applying a block of them. The JVM
 * has no call that collects only the young generation, so the rest of it is filled with garbage.
 */
final class EarlyCollection {
    /** A block of 2,000 payments and its votes allocate 1.1 MiB; the rest is for what arrives before it. */
    private static final long FREE_BYTES_MIN = 4L << 20;
    /** At most this part of the young generation is given up. */
    private static final int SHARE = 4;

    private static final int CHUNK_BYTES = 64 * 1024;

    /** Empty with another collector than the serial one. */
    private final Optional<MemoryPoolMXBean> eden = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().equals("Eden Space"))
            .findFirst();

    /** Returns only after the collection, if there is one. */
    void run() {
        eden.ifPresent(EarlyCollection::fillIfNearlyFull);
    }

    private static boolean isNearlyFull(MemoryUsage eden) {
        return eden.getCommitted() - eden.getUsed() < Math.min(FREE_BYTES_MIN, eden.getCommitted() / SHARE);
    }

    /** Fills a nearly full pool until its usage falls; the buffer of this thread counts as used, but has room. */
    @SuppressWarnings("ReachabilityFenceUsage") // the fence only keeps a compiler from removing the allocation
    private static void fillIfNearlyFull(MemoryPoolMXBean eden) {
        MemoryUsage before = eden.getUsage();
        long bytesMax = isNearlyFull(before) ? before.getCommitted() : 0;
        for (long bytes = 0; bytes < bytesMax && eden.getUsage().getUsed() >= before.getUsed(); bytes += CHUNK_BYTES) {
            Reference.reachabilityFence(new byte[CHUNK_BYTES]);
        }
    }
}
