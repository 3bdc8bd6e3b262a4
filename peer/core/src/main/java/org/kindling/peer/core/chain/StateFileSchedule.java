package org.kindling.peer.core.chain;

import java.util.Optional;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.protocol.ledger.Block;

/**
 * Decides when to write a state file, and of which block: after a number of blocks, and earlier if they contain many
 * transactions, because a restart applies both again.
 *
 * <p>The block is some blocks below the head. Rationale: a state file of a block that is abandoned later is useless
 * after a restart.
 */
final class StateFileSchedule {
    private static final int DEPTH_MAX = 64;

    /** When the peer stops. Rationale: the next start should have little to do, and few reorganisations are deeper. */
    private static final int DEPTH_AT_STOP = 8;

    /** When the peer stops, this share of the usual transactions makes a state file worthwhile. */
    private static final int SHARE_AT_STOP = 10;

    private final int spacing;
    private final int depth;
    private final int transactionsMax;
    private long lastHeight;
    private long transactions;

    /** Whether the block of the newest state file has left the best chain. */
    private boolean isAbandoned;

    /**
     * @param lastHeight height of the newest state file on disk, 0 if there is none
     * @param transactions number of transactions above it
     */
    StateFileSchedule(Limits.Chain limits, long lastHeight, long transactions) {
        this.spacing = limits.snapshotBlocks();
        this.depth = Math.min(DEPTH_MAX, limits.statesKept() / 4);
        this.transactionsMax = limits.snapshotTransactions();
        this.lastHeight = lastHeight;
        this.transactions = transactions;
    }

    /** Counts the transactions of blocks that were added to the best chain, and notes a state file that has left it. */
    void moved(ChainChange.TipMoved moved) {
        isAbandoned |= !moved.abandoned().isEmpty()
                && moved.abandoned().get(0).height().value() <= lastHeight;
        for (Block block : moved.adopted()) {
            transactions += block.transactions().size();
        }
    }

    /**
     * The block to write a state file of: once per multiple of the spacing, and after the greatest number of
     * transactions, or as many as there are accounts, and when the last one is abandoned. It is on the best chain
     * and its state is in memory.
     */
    Optional<BlockNode> due(ChainIndex applied) {
        long height = applied.tip().height() - depth;
        boolean isSpaced = height / spacing > lastHeight / spacing;
        boolean isFull = height > lastHeight && transactions >= Math.max(transactionsMax, accounts(applied));
        return isSpaced || isFull || isAbandoned ? Optional.of(take(applied, height)) : Optional.empty();
    }

    /** The block to write a state file of when the peer stops, if that makes the next start much faster. */
    Optional<BlockNode> dueAtStop(ChainIndex applied) {
        long height = applied.tip().height() - DEPTH_AT_STOP;
        return height > lastHeight && transactions >= transactionsMax / SHARE_AT_STOP
                ? Optional.of(take(applied, height))
                : Optional.empty();
    }

    private BlockNode take(ChainIndex applied, long height) {
        BlockNode node = LongStream.range(
                        height < 0 ? applied.tip().height() : height,
                        applied.tip().height())
                .mapToObj(applied::at)
                .flatMap(Optional::stream)
                .filter(below -> below.state().isPresent())
                .findFirst()
                .orElse(applied.tip());
        lastHeight = node.height();
        transactions = 0;
        isAbandoned = false;
        return node;
    }

    private static long accounts(ChainIndex applied) {
        return applied.tip().state().orElseThrow().accounts().accounts();
    }
}
