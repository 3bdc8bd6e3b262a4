package org.kindling.peer.core.chain.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import org.kindling.protocol.crypto.MountainRange;

/**
 * Merkle mountain ranges over the block ids of each branch. They are in memory for the latest 256 headers and for every
 * 256th height; others are computed when needed.
 *
 * <p>Rationale: new headers nearly always follow recent ones, and no request costs more than 256 appends.
 */
final class HistoryTrees {
    private static final int SPACING = 256;

    private final Deque<BlockNode> latest = new ArrayDeque<>();

    /** The range over all block ids up to and including this block. */
    MountainRange upTo(BlockNode node) {
        Deque<BlockNode> path = new ArrayDeque<>();
        BlockNode below = node;
        while (below.history().isEmpty()) {
            path.push(below);
            below = below.parentOrFail();
        }
        MountainRange range = below.history().get();
        for (BlockNode above : path) {
            range = range.append(above.id());
        }
        return range;
    }

    void added(BlockNode node) {
        BlockNode parent = node.parent();
        MountainRange before = parent == null ? MountainRange.EMPTY : upTo(parent);
        node.keepHistory(before.append(node.id()));
        if (node.height() % SPACING == 0) {
            return;
        }
        latest.addLast(node);
        if (latest.size() > SPACING) {
            latest.removeFirst().dropHistory();
        }
    }
}
