package org.kindling.localnet.process;

import org.kindling.peer.boundary.Limits;

/**
 * Lowers the queues and caches of a peer in proportion to a small heap. Limits that other peers rely on, and those that
 * decide which chain a peer can follow, stay.
 */
public final class PeerMemory {
    private static final long IDLE_BYTES = 24L << 20;

    /** The heap that the standard limits are made for. */
    private static final long STANDARD_BYTES = 512L << 20;

    /** Leaves room for the transactions of a full block. */
    private static final double FACTOR_MIN = 0.125;

    private final double factor;

    private PeerMemory(double factor) {
        this.factor = factor;
    }

    /** @param heapBytes the heap that this peer may use; no limit is raised */
    public static Limits fit(Limits limits, long heapBytes) {
        double factor = (double) (heapBytes - IDLE_BYTES) / (STANDARD_BYTES - IDLE_BYTES);
        return factor >= 1 ? limits : new PeerMemory(Math.max(FACTOR_MIN, factor)).scaled(limits);
    }

    private Limits scaled(Limits limits) {
        return limits.withMempool(limits.mempool().with(to -> {
                    to.bytesMax = scaled(to.bytesMax);
                    to.transactionsMax = (int) scaled(to.transactionsMax);
                    to.unverifiedMax = (int) scaled(to.unverifiedMax);
                }))
                .withGossip(limits.gossip().with(to -> to.seenMax = (int) scaled(to.seenMax)))
                .withChain(limits.chain().with(to -> {
                    to.bodyBytesMax = scaled(to.bodyBytesMax);
                    to.statesKept = (int) scaled(to.statesKept);
                    // The ids of own transactions stay in memory until two state files contain them.
                    to.snapshotTransactions = (int) scaled(to.snapshotTransactions);
                }));
    }

    private long scaled(long limit) {
        return (long) Math.ceil(limit * factor);
    }
}
