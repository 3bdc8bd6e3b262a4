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

    /** Blocks during the collection, if there is one. */
    void run() {
        eden.map(MemoryPoolMXBean::getUsage).ifPresent(usage -> fill(bytesToFill(usage)));
    }

    /** More than is free, if too little is; otherwise 0. */
    private static long bytesToFill(MemoryUsage eden) {
        long free = eden.getCommitted() - eden.getUsed();
        return free < Math.min(FREE_BYTES_MIN, eden.getCommitted() / SHARE) ? free + CHUNK_BYTES : 0;
    }

    private static void fill(long bytes) {
        for (long filled = 0; filled < bytes; filled += CHUNK_BYTES) {
            Reference.reachabilityFence(new byte[CHUNK_BYTES]);
        }
    }
}
