package org.kindling.cli.peer;

import java.util.Optional;

/** Tells from applied blocks and the size of the heap when a peer becomes busy and when idle. Thread-safe. */
final class LoadPhases {
    /** Blocks and transactions in one second that make a peer busy. */
    static final int BUSY_ITEMS = 100;
    /** A heap that grows beyond this shows other load, such as a start with a long chain. */
    static final long BUSY_HEAP_BYTES = 20L << 20;
    /** Less growth in one second also happens in the collection of an idle peer. */
    private static final long GROWTH_BYTES = 1L << 20;
    /** Seconds without load until a peer that has just started is idle. */
    static final int QUIET_SECONDS_AT_START = 15;
    /** The same after load. Rationale: a pause between two large blocks must not count. */
    static final int QUIET_SECONDS = 60;

    enum Phase {
        BUSY,
        IDLE
    }

    private long items;
    private long lastHeapBytes;
    private long secondsUntilIdle = QUIET_SECONDS_AT_START;
    private boolean isBusy;

    /** Counts a block with this many transactions. */
    synchronized void applied(int transactions) {
        items += 1 + transactions;
    }

    /** Ends one second; returns the phase that begins with it, if any. */
    synchronized Optional<Phase> endSecond(long heapBytes) {
        boolean hasLoad = items >= BUSY_ITEMS || heapBytes > Math.max(BUSY_HEAP_BYTES, lastHeapBytes + GROWTH_BYTES);
        lastHeapBytes = heapBytes;
        items = 0;
        secondsUntilIdle = hasLoad ? QUIET_SECONDS : secondsUntilIdle - 1;
        if (hasLoad && !isBusy || secondsUntilIdle == 0) {
            isBusy = hasLoad;
            return Optional.of(isBusy ? Phase.BUSY : Phase.IDLE);
        }
        return Optional.empty();
    }
}
