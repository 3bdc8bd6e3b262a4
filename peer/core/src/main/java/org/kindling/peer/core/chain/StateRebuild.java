package org.kindling.peer.core.chain;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.FrozenNodes;
import org.kindling.protocol.crypto.Hash;

/**
 * Computes a dropped state again: applies the blocks from the nearest ancestor whose state is in memory up to the
 * target. Frozen blocks are read by height, one at a time, so that their number does not affect the memory.
 */
final class StateRebuild {
    private final BlockNode target;
    private final FrozenNodes frozen;

    /** The blocks still to apply that are not frozen. */
    private final Deque<BlockNode> remaining = new ArrayDeque<>();

    /** Blocks up to this height are frozen, or not needed. */
    private final long lastFrozen;

    private long nextHeight;
    private LedgerState state;
    private boolean lacksBody;

    /** @param target an applied block; genesis always has its state */
    StateRebuild(BlockNode target, FrozenNodes frozen) {
        this.target = target;
        this.frozen = frozen;
        BlockNode below = target;
        while (below.state().isEmpty() && !below.isFrozen()) {
            remaining.addFirst(below);
            below = below.parentOrFail();
        }
        BlockNode start = below.state().isPresent() ? below : frozen.newestWithState(below.height());
        this.lastFrozen = below.height();
        this.nextHeight = start.height() + 1;
        this.state = start.state().orElseThrow();
    }

    BlockNode target() {
        return target;
    }

    /** Height of the next block to apply. */
    long nextHeight() {
        return nextHeight;
    }

    /** Id of the next block to apply; empty if there is none, or if it was frozen and is forgotten. */
    Optional<Hash> nextId() {
        return nextHeight <= lastFrozen
                ? frozen.id(nextHeight)
                : Optional.ofNullable(remaining.peekFirst()).map(BlockNode::id);
    }

    /**
     * The next block to apply.
     *
     * @throws FrozenBlockLost if it is frozen and damaged
     */
    BlockNode next() {
        return nextHeight <= lastFrozen ? frozen.at(nextHeight) : remaining.getFirst();
    }

    /** Number of frozen blocks that are still to apply. */
    long frozenLeft() {
        return Math.max(0, lastFrozen + 1 - nextHeight);
    }

    boolean isAt(Hash id) {
        return nextId().filter(id::equals).isPresent();
    }

    /** The state to which the next block applies; finally the state of the target. */
    LedgerState state() {
        return state;
    }

    void reached(LedgerState next) {
        if (nextHeight > lastFrozen) {
            remaining.removeFirst();
        }
        nextHeight++;
        state = next;
    }

    boolean isDone() {
        return nextHeight > target.height();
    }

    /** Whether the rebuild waits until the body of the next block is fetched again. */
    boolean lacksBody() {
        return lacksBody;
    }

    void setLacksBody(boolean lacking) {
        lacksBody = lacking;
    }
}
