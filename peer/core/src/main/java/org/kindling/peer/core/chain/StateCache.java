package org.kindling.peer.core.chain;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.protocol.Check;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Slot;

/**
 * Decides which blocks keep their state in memory: the latest computed ones, the head, and the last 16 at a multiple of
 * 256 in height. While nothing becomes final, the newest final one of these stays, because every branch that may still
 * win descends from it.
 *
 * <p>Genesis and the block of the restored snapshot keep their states permanently. Any other state is computed again
 * from the nearest ancestor with a state. Rationale: reorganisations are nearly always shallow, and a state shares most
 * of its memory with those of neighbouring blocks, but little with old ones.
 */
final class StateCache {
    private static final int SPACING = 256;
    private static final int SPACED_MAX = 16;

    private final int latestMax;
    private final Deque<BlockNode> latest = new ArrayDeque<>();
    private final Deque<BlockNode> spaced = new ArrayDeque<>();

    /** The last final block, so that its accounts can be proven during a stall.*/
    private @Nullable BlockNode pinned;

    StateCache(int latestMax) {
        Check.argument(latestMax >= 2, "cache of %s states is below 2", latestMax);
        this.latestMax = latestMax;
    }

    /** Stores the state of this block and drops the oldest surplus one, but never that of the head. */
    void keep(BlockNode node, LedgerState state, BlockNode head) {
        node.keepState(state);
        latest.addLast(node);
        if (latest.size() > latestMax) {
            demote(oldestExcept(head), state.votes().finalised());
        }
    }

    private BlockNode oldestExcept(BlockNode head) {
        BlockNode oldest = latest.removeFirst();
        if (!oldest.equals(head)) {
            return oldest;
        }
        BlockNode second = latest.removeFirst();
        latest.addFirst(head);
        return second;
    }

    private void demote(BlockNode node, Checkpoint last) {
        Slot lastFinal = last.slot();
        if (node.height() % SPACING != 0 && node.id().equals(last.block())) {
            if (pinned != null && !latest.contains(pinned)) {
                pinned.dropState();
            }
            pinned = node;
            return;
        }
        if (node.height() % SPACING != 0) {
            node.dropState();
            return;
        }
        spaced.addLast(node);
        if (spaced.size() > SPACED_MAX) {
            BlockNode oldest = spaced.removeFirst();
            if (isUpTo(oldest, lastFinal) && !isUpTo(spaced.getFirst(), lastFinal)) {
                spaced.removeFirst().dropState();
                spaced.addFirst(oldest);
            } else {
                oldest.dropState();
            }
        }
    }

    private static boolean isUpTo(BlockNode node, Slot slot) {
        return node.state().filter(state -> !state.votes().slot().isAfter(slot)).isPresent();
    }
}
