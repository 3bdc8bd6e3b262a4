package org.kindling.peer.shell.workers;

import java.util.Arrays;

/**
 * Measures how long events waited for the core: one histogram for each of the last {@value #SLOTS} time slots. Any
 * thread.
 *
 * <p>Each bucket is a quarter of a doubling wide, so a percentile is at most a fifth too high.
 */
public final class EventWaits {
    private static final int SLOTS = 16;
    private static final int LATE_PERCENT = 95;
    private static final int PERCENT = 100;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int DOUBLINGS = 36;
    private static final int PARTS = 4;
    private static final int PART_BITS = 2;

    private final long slotNanos;
    private final int[][] counts = new int[SLOTS][DOUBLINGS * PARTS];
    private long slot;

    /** @param slotMillis time covered by one histogram */
    public EventWaits(long slotMillis) {
        this.slotNanos = slotMillis * NANOS_PER_MILLI;
        this.slot = System.nanoTime() / slotNanos;
    }

    /** Records an event processed now that had waited since {@code sinceNanos}, both by {@link System#nanoTime}. */
    public synchronized void add(long nowNanos, long sinceNanos) {
        advanceTo(nowNanos);
        counts[(int) Math.floorMod(slot, (long) SLOTS)][bucket((nowNanos - sinceNanos) / NANOS_PER_MICRO)]++;
    }

    private void advanceTo(long nowNanos) {
        long now = Math.floorDiv(nowNanos, slotNanos);
        for (long next = Math.max(slot + 1, now - SLOTS + 1); next <= now; next++) {
            Arrays.fill(counts[(int) Math.floorMod(next, (long) SLOTS)], 0);
        }
        slot = Math.max(slot, now);
    }

    /** The 95th percentile of the waits in the last slots, in milliseconds; 0 if there were no events. */
    public synchronized long lateMillis(long nowNanos) {
        advanceTo(nowNanos);
        int[] all = new int[DOUBLINGS * PARTS];
        long total = 0;
        for (int[] one : counts) {
            for (int i = 0; i < all.length; i++) {
                all[i] += one[i];
                total += one[i];
            }
        }
        long passed = 0;
        for (int i = 0; i < all.length; i++) {
            passed += all[i];
            if (total > 0 && passed * PERCENT >= total * LATE_PERCENT) {
                return endMicros(i) * NANOS_PER_MICRO / NANOS_PER_MILLI;
            }
        }
        return 0;
    }

    private static int bucket(long micros) {
        long atLeast = Math.max(PARTS, micros);
        int doubling = Long.SIZE - 1 - Long.numberOfLeadingZeros(atLeast);
        int part = (int) (atLeast >> (doubling - PART_BITS)) & (PARTS - 1);
        return Math.min(DOUBLINGS * PARTS - 1, doubling * PARTS + part);
    }

    private static long endMicros(int bucket) {
        int doubling = bucket / PARTS;
        return (long) (PARTS + bucket % PARTS + 1) << Math.max(0, doubling - PART_BITS);
    }
}
