package org.kindling.peer.core.congestion;

import java.util.List;
import java.util.Map;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

/**
 * Limits how much clients may submit here in a slot, so that what was accepted is included soon.
 *
 * <p>The limit follows the time that submissions of this peer take until a block includes them: it falls by a third
 * when they take longer than {@value #SLOTS_MAX} slots in {@value #LATE_IN_A_ROW} blocks in a row, and grows otherwise,
 * slowly while they wait for more than a slot. Rationale: after a single late block the queue is short again by itself
 * (the CoDel algorithm, RFC 8289, acts on the shortest delay of an interval, too).
 *
 * <p>Rationale: transactions do not only wait in the mempool, where {@link CongestionControl} counts them, but also at
 * other peers that are behind with checking them.
 */
final class SubmissionRate {
    private static final double SLOTS_MAX = 1.5;
    private static final int LATE_IN_A_ROW = 2;
    private static final double REDUCTION = 0.67;
    private static final double GROWTH = 1.1;
    /** While submissions wait for less than a slot. */
    private static final double FAST_GROWTH = 1.3;

    private static final double BYTES_AT_START = 2.0 * Block.BYTES_MAX;
    /** Fewer submissions are not the reason why blocks are late. */
    private static final double BYTES_MIN = Transaction.BYTES_MAX;

    /** Slots until a lower limit shows its effect. */
    private static final int EFFECTIVE_AFTER = 3;

    private static final int TIMED_MAX = 1_024;
    /** Submissions between two that are timed. */
    private static final int SPACING = 16;

    private final long slotMillis;
    private final Map<Hash, Long> timed = new BoundedMap<>(TIMED_MAX);
    private double bytesPerSlot = BYTES_AT_START;
    private long slotEndMillis;
    private long bytesTaken;
    private long bytesTakenBefore;
    private long count;
    private boolean hasRefused;
    private int lateInARow;
    private long pausedUntilMillis;

    /** @param slotMillis duration of a slot; 0 where validators do not take turns, which means no limit */
    SubmissionRate(long slotMillis) {
        this.slotMillis = slotMillis;
    }

    /** Whether a client may submit one more transaction now. */
    boolean hasRoom(long nowMillis) {
        if (nowMillis >= slotEndMillis) {
            bytesTakenBefore = nowMillis - slotEndMillis < slotMillis ? bytesTaken : 0;
            bytesTaken = 0;
            slotEndMillis = nowMillis + slotMillis;
        }
        boolean hasRoom = slotMillis == 0 || bytesTaken < bytesPerSlot;
        hasRefused |= !hasRoom;
        return hasRoom;
    }

    /** Counts a transaction that a client has submitted. */
    void taken(Transaction transaction, long nowMillis) {
        bytesTaken += transaction.sizeBytes();
        if (slotMillis > 0 && count++ % SPACING == 0) {
            timed.put(transaction.id(), nowMillis);
        }
    }

    /** Stops counting a transaction that turned out to be forged. */
    void forged(Transaction transaction) {
        bytesTaken = Math.max(0, bytesTaken - transaction.sizeBytes());
        timed.remove(transaction.id());
    }

    /**
     * Adapts the limit to how long these submissions have waited.
     *
     * @param submissions what new blocks of other peers include; own blocks contain what waited in the mempool here
     */
    void included(List<Hash> submissions, long nowMillis) {
        long sum = 0;
        int found = 0;
        for (Hash submission : submissions) {
            Long submittedMillis = timed.remove(submission);
            if (submittedMillis != null) {
                sum += nowMillis - submittedMillis;
                found++;
            }
        }
        if (found > 0 && nowMillis >= pausedUntilMillis) {
            adapt((double) sum / found / slotMillis, nowMillis);
        }
    }

    private void adapt(double slots, long nowMillis) {
        double used = Math.max(bytesTaken, bytesTakenBefore);
        lateInARow = slots > SLOTS_MAX ? lateInARow + 1 : 0;
        if (lateInARow >= LATE_IN_A_ROW && used > BYTES_MIN) {
            lateInARow = 0;
            bytesPerSlot = Math.max(BYTES_MIN, REDUCTION * Math.min(bytesPerSlot, used));
            pausedUntilMillis = nowMillis + EFFECTIVE_AFTER * slotMillis;
        } else if (hasRefused && lateInARow == 0) {
            bytesPerSlot = Math.min(BYTES_AT_START, (slots < 1 ? FAST_GROWTH : GROWTH) * bytesPerSlot);
        }
        hasRefused = false;
    }
}
