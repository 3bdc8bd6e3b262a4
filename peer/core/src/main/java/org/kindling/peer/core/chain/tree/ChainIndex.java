package org.kindling.peer.core.chain.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * One branch of the block tree from genesis to its tip, indexed by height. It shares the blocks up to
 * {@link #first} with the frozen chain, and no later ones.
 */
public final class ChainIndex {
    private final FrozenNodes frozen;
    /** The nodes in memory, from the height {@link #first} on; never empty. */
    private final List<BlockNode> byHeight = new ArrayList<>();

    private long first;

    /** The branch that ends with this node, which is genesis or the last frozen block. */
    ChainIndex(BlockNode tip, FrozenNodes frozen) {
        this.frozen = frozen;
        this.first = tip.height();
        byHeight.add(tip);
    }

    @Override
    public String toString() {
        return "branch up to " + tip();
    }

    public BlockNode tip() {
        return byHeight.getLast();
    }

    /** Height of the lowest block in memory. */
    public long first() {
        return first;
    }

    /** Number of blocks in memory. */
    int size() {
        return byHeight.size();
    }

    /** The block at this height; also empty if it is frozen and damaged. */
    public Optional<BlockNode> at(long height) {
        if (height < 0 || height >= end()) {
            return Optional.empty();
        }
        return height < first ? frozen.intact(height) : Optional.of(node(height));
    }

    private long end() {
        return first + byHeight.size();
    }

    private BlockNode node(long height) {
        return byHeight.get((int) (height - first));
    }

    public boolean contains(BlockNode node) {
        return contains(node.id(), node.height());
    }

    /** Whether the block with this id and height is on this branch. */
    public boolean contains(Hash id, long height) {
        return height < first
                ? frozen.contains(id, height)
                : height < end() && byHeight.get((int) (height - first)).id().equals(id);
    }

    private boolean hasInMemory(BlockNode node) {
        return node.height() >= first && contains(node);
    }

    /**
     * The block itself or its highest ancestor that is frozen or on this branch. Rationale: below it, blocks are found
     * by height, so that no walk reads the disk.
     */
    private BlockNode joint(BlockNode node) {
        BlockNode below = node;
        while (!below.isFrozen() && !hasInMemory(below)) {
            below = below.parentOrFail();
        }
        return below;
    }

    /** The highest common ancestor of this branch and the given block. */
    public BlockNode commonAncestorWith(BlockNode node) {
        BlockNode joint = joint(node);
        return joint.height() <= first || hasInMemory(joint) ? joint : byHeight.get(0);
    }

    /** Whether the first block is the second one or an ancestor of it; fastest near this branch. */
    public boolean isAncestor(BlockNode below, BlockNode above) {
        BlockNode node = above;
        while (node.height() > below.height() && !node.isFrozen() && !hasInMemory(node)) {
            node = node.parentOrFail();
        }
        if (node.height() <= below.height()) {
            return node.equals(below);
        }
        return node.isFrozen() ? frozen.contains(below.id(), below.height()) : contains(below);
    }

    /**
     * The id of the newest block older than this time, Unix milliseconds, on the branch that ends with the given block;
     * of genesis if there is none. If damage on disk leaves several possibilities, all of them, lowest first.
     */
    public List<Hash> newestBefore(long timeMillis, BlockNode branch) {
        BlockNode below = branch;
        while (below.header().timeMillis() >= timeMillis && !below.isFrozen() && !hasInMemory(below)) {
            below = below.parentOrFail();
        }
        if (below.header().timeMillis() < timeMillis) {
            return List.of(below.id());
        }
        if (below.isFrozen() || byHeight.get(0).header().timeMillis() >= timeMillis) {
            return frozen.newestBefore(timeMillis);
        }
        long low = first;
        long high = below.height();
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (node(middle).header().timeMillis() < timeMillis) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return List.of(node(low).id());
    }

    /** Height of the highest common block of this branch and another. */
    public long commonHeight(ChainIndex other) {
        long low = Math.min(first, other.first);
        long high = first == other.first ? Math.min(end(), other.end()) - 1 : low;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (node(middle).equals(other.node(middle))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The id of the block at this height; known also if it is frozen and damaged. */
    public Optional<Hash> idAt(long height) {
        return height < first ? frozen.id(height) : at(height).map(BlockNode::id);
    }

    /** Switches to another branch: removes the blocks above the fork, adds those up to the new tip. */
    public void moveTo(BlockNode tip) {
        BlockNode joint = joint(tip);
        if (!hasInMemory(joint)) {
            first = joint.height();
            byHeight.clear();
        }
        byHeight.subList((int) (joint.height() - first), byHeight.size()).clear();
        List<BlockNode> path = new ArrayList<>(List.of(tip));
        for (BlockNode below = tip; !below.equals(joint); path.add(below)) {
            below = below.parentOrFail();
        }
        Collections.reverse(path);
        byHeight.addAll(path);
    }

    /**
     * Removes the blocks below this height, which are frozen now.
     *
     * @return the removed ones
     */
    public List<BlockNode> dropBelow(long height) {
        List<BlockNode> lowest = byHeight.subList(0, (int) Math.max(0, height - first));
        List<BlockNode> dropped = List.copyOf(lowest);
        lowest.clear();
        first = Math.max(first, height);
        return dropped;
    }
}
