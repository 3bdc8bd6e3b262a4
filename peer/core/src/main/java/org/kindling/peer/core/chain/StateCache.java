package org.kindling.peer.core.chain;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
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
 * of its memory with those of neighbouring blocks, but little with old ones. Fewer states stay while blocks
 * change many accounts.
 */
final class StateCache {
    private static final int SPACING = 256;
    private static final int SPACED_MAX = 16;

    /** These stay whatever their size: more than finality usually lags. */
    private static final int LATEST_MIN = 16;

    private static final int SPACED_MIN = 4;

    /** A leaf of the trie, and its part of the branches above it. */
    private static final long BYTES_PER_CHANGE = 320;

    private final int latestMax;
    private final long latestBytesMax;
    private final Deque<BlockNode> latest = new ArrayDeque<>();
    private final Deque<BlockNode> spaced = new ArrayDeque<>();

    /** Estimates of what each of the latest states does not share with its parent. */
    private final Map<BlockNode, Long> ownBytes = new LinkedHashMap<>();

    private long latestBytes;

    /** The last final block, so that its accounts can be proven during a stall.*/
    private @Nullable BlockNode pinned;

    StateCache(Limits.Chain limits) {
        this.latestMax = limits.statesKept();
        this.latestBytesMax = limits.bodyBytesMax();
        Check.argument(latestMax >= 2, "cache of %s states is below 2", latestMax);
    }

    /**
     * Stores the state of this block and drops the oldest surplus ones, but never that of the head.
     *
     * @param transactions those of the block; each counts as a change of two accounts
     */
    void keep(BlockNode node, LedgerState state, int transactions, BlockNode head) {
        node.keepState(state);
        latest.addLast(node);
        long bytes =
                BYTES_PER_CHANGE * Math.min(2L * transactions, state.accounts().accounts());
        if (bytes > 0 && ownBytes.putIfAbsent(node, bytes) == null) {
            latestBytes += bytes;
        }
        while (latest.size() > (isHeavy() ? Math.min(LATEST_MIN, latestMax) : latestMax)) {
            BlockNode oldest = oldestExcept(head);
            demote(oldest, state.votes().finalised());
            Long freed = ownBytes.remove(oldest);
            latestBytes -= freed == null ? 0 : freed;
        }
    }

    private boolean isHeavy() {
        return latestBytes > latestBytesMax;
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
        while (spaced.size() > (isHeavy() ? SPACED_MIN : SPACED_MAX)) {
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
