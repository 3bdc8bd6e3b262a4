package org.kindling.peer.core.congestion;

import org.kindling.peer.core.consensus.stake.ProposerSlot;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

/**
 * Limits the size of own blocks and the transactions that wait for a block, so that blocks stay in time and payments
 * become final soon under any load.
 *
 * <p>The block size follows the rules of TCP congestion control (RFC 5681): it is halved when two blocks in a row are
 * late or one takes longer than its slot. A block in time, of any validator, raises the limit to twice its size. After
 * the first halving the factor is 1.2, except for a foreign block within a quarter of the slot. Clients may submit
 * while no more waits than the next two blocks take.
 *
 * <p>Rationale: each peer sees from the delay of blocks whether the network keeps up, whatever is scarce and wherever.
 * Without limits blocks take longer than a slot, validators build on different ones, and nothing becomes final until
 * the load ends. A single late block shows a pause of one peer, such as a full collection of its heap, and no overload.
 */
final class CongestionControl {
    private static final int BYTES_AT_START = 128 * 1024;
    private static final double FAST_GROWTH = 2;
    private static final double GROWTH = 1.2;
    /** Slots until a lower limit shows its effect. */
    private static final int EFFECTIVE_AFTER = 4;
    /** Older blocks were fetched while syncing and say nothing about the load. */
    private static final int SLOTS_MAX = 32;
    /** Half of the least limit: the proposer of a smaller block had room for more. */
    private static final int SPARSE_BYTES = Transaction.BYTES_MAX / 2;

    private static final int BLOCKS_WAITING_MAX = 2;
    /** Clients wait while the queues of the links need more than this part of a slot. */
    private static final int UNSENT_SLOT_SHARE = 8;
    /** Smaller blocks are late for other reasons, such as a wrong clock. */
    private static final int LOAD_BYTES = 16 * 1024;

    /** The first fallback proposer leaves the block of the first proposer this long to cross home lines. */
    private static final long FALLBACK_MILLIS_MIN = 125;

    private final long slotMillis;
    private final FallbackWait fallbackWait;
    private double blockBytes = BYTES_AT_START;
    private int chosenBytes = Block.BYTES_MAX;
    private double growth = FAST_GROWTH;
    private long pausedUntilMillis;
    private boolean wasLate;
    /**
     * Size of the waiting transactions that no block will include soon: those behind a missing nonce, and all that a
     * sparse block has left.
     */
    private long stuckBytes;

    /** The retransmission timeout of TCP (RFC 6298), for blocks instead of acknowledgements. */
    private static final class FallbackWait {
        private final long maxMillis;
        private double mean;
        private double deviation;
        private boolean isMeasured;

        FallbackWait(long maxMillis) {
            this.maxMillis = maxMillis;
        }

        void measured(long delayMillis) {
            deviation = isMeasured ? deviation + (Math.abs(delayMillis - mean) - deviation) / 4 : delayMillis / 2.0;
            mean = isMeasured ? mean + (delayMillis - mean) / 8 : delayMillis;
            isMeasured = true;
        }

        long millis() {
            return Math.min(maxMillis, Math.round(mean + 4 * deviation));
        }
    }

    /**
     * A new block of a slot's first proposer. Others do not count, because a fallback proposer waits before it makes a
     * block.
     *
     * @param delayMillis from the beginning of the slot until the block was applied here
     * @param bytes size of its transactions
     * @param isOwn whether this peer has made it
     * @param largestBytes size of its largest transaction
     */
    record Arrival(long delayMillis, int bytes, boolean isOwn, int largestBytes) {}

    /**
     * The transactions that still wait after a block.
     *
     * @param bytes size of all
     * @param readyBytes size of those that are not behind a missing nonce
     */
    record Backlog(long bytes, long readyBytes) {}

    /** @param slotMillis duration of a slot; 0 where validators do not take turns, which means no limits */
    CongestionControl(long slotMillis) {
        this.slotMillis = slotMillis;
        this.fallbackWait = new FallbackWait(slotMillis / 2);
    }

    /**
     * Whether one more transaction of a client may wait.
     *
     * @param waitingBytes size of all waiting transactions
     * @param unsentMillis time until the links have taken all of them
     */
    boolean hasRoom(long waitingBytes, long unsentMillis) {
        return slotMillis == 0
                || unsentMillis <= slotMillis / UNSENT_SLOT_SHARE
                        && waitingBytes - stuckBytes < BLOCKS_WAITING_MAX * blockBytes;
    }

    /**
     * Whether a transaction without a fee may wait although the others take all room.
     *
     * @param claimedBytes the room of which its holder has a fair share
     */
    boolean hasShare(long claimedBytes, long unsentMillis) {
        return hasRoom(0, unsentMillis) && claimedBytes < BLOCKS_WAITING_MAX * blockBytes;
    }

    /** Follows the largest block that the network has chosen, which is never below the size at the start. */
    void limitTo(int bytes) {
        chosenBytes = bytes;
        blockBytes = Math.min(blockBytes, bytes);
    }

    void applied(Arrival block, Backlog backlog, long nowMillis) {
        if (block.delayMillis() > SLOTS_MAX * slotMillis) {
            return;
        }
        long delayMillis = block.bytes() < LOAD_BYTES ? 0 : block.delayMillis();
        if (!block.isOwn() && block.bytes() >= LOAD_BYTES) {
            fallbackWait.measured(delayMillis);
        }
        stuckBytes = backlog.bytes() - (block.bytes() < SPARSE_BYTES ? 0 : backlog.readyBytes());
        boolean isLate = delayMillis > slotMillis / 2;
        if (isLate && (wasLate || delayMillis > slotMillis)) {
            lower(nowMillis);
        } else if (!isLate) {
            // The delay of an own block does not include the way to other peers.
            boolean isEarly = !block.isOwn() && delayMillis <= slotMillis / 4;
            // Without room for one more, a few large transactions would keep the limit low for ever.
            double proven = Math.max(
                    block.bytes() * (isEarly ? FAST_GROWTH : growth), block.bytes() + GROWTH * block.largestBytes());
            blockBytes = Math.min(chosenBytes, Math.max(blockBytes, proven));
        }
        wasLate = isLate;
    }

    private void lower(long nowMillis) {
        if (nowMillis >= pausedUntilMillis) {
            blockBytes = Math.max(Transaction.BYTES_MAX, blockBytes / 2);
            growth = GROWTH;
            pausedUntilMillis = nowMillis + EFFECTIVE_AFTER * slotMillis;
        }
    }

    /**
     * How long after the beginning of its turn a fallback proposer waits for the block of an earlier one; without
     * load 0, unless slots are short.
     * Rationale: if all made blocks because one is late, that would add to the load and leave several branches. So each
     * earlier rank gets the time that a block takes.
     * Small blocks do not shorten the wait, because they say nothing about the next large one.
     *
     * @param waitingBytes size of all waiting transactions
     * @param unsentBytes size of those that the links could not take yet; then the wait is the longest
     */
    long fallbackWaitMillis(int rank, long waitingBytes, long unsentBytes) {
        if (unsentBytes > 0) {
            return rank * fallbackWait.maxMillis;
        }
        long least = Math.max(0, FALLBACK_MILLIS_MIN - slotMillis / ProposerSlot.RANKS);
        return Math.max(least, waitingBytes < LOAD_BYTES ? 0 : rank * fallbackWait.millis());
    }

    /** Upper bound for the size of the transactions in an own block. */
    int blockBytesMax() {
        return slotMillis == 0 ? Block.BYTES_MAX : (int) blockBytes;
    }

    /**
     * The same for the next block, which has no room for unsent transactions; these are the newest. Rationale: all
     * links would request them at once, and the block would be late.
     *
     * @param waitingBytes size of all waiting transactions
     * @param unsentBytes size of those that the links could not take yet
     */
    int nextBlockBytesMax(long waitingBytes, long unsentBytes) {
        return slotMillis == 0 || unsentBytes == 0
                ? blockBytesMax()
                : (int) Math.min(blockBytesMax(), Math.max(0, waitingBytes - unsentBytes));
    }
}
