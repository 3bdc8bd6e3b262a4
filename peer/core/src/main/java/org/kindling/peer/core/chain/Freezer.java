package org.kindling.peer.core.chain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.core.chain.body.BlockBodies;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockTree;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.protocol.crypto.Hash;

/**
 * Moves old blocks of the best chain out of memory, page by page.
 *
 * <p>A page is written once enough newer blocks are on top of it, whether or not it is final. Rationale: memory must
 * not grow while validators are absent. A deeper reorganisation reads the headers from disk, and the pages of the new
 * best chain then replace those above the fork.
 *
 * <p>Branches that ended below the page are forgotten. If one of them becomes the heaviest later, it is downloaded like
 * an unknown one.
 */
public final class Freezer {
    /** Blocks that stay in memory below the head, with the standard limits. */
    static final int DEPTH = depth(Limits.standard().chain());

    private final BlockTree tree;
    private final ChainIndex applied;
    private final BlockBodies bodies;
    private final int depth;
    private boolean isWriting;

    Freezer(ChainComponents chainComponents, Limits.Chain limits) {
        this.tree = chainComponents.tree();
        this.applied = chainComponents.applied();
        this.bodies = chainComponents.bodies();
        this.depth = depth(limits);
    }

    private static int depth(Limits.Chain limits) {
        return 4 * limits.statesKept();
    }

    /**
     * The next page to write, unless another one is being written.
     *
     * <p>Also empty if a block of the page was frozen before and is damaged: the newer ones stay in memory until it has
     * been fetched again.
     */
    public Optional<FrozenPage> next() {
        long first = applied.first() / FrozenPage.BLOCKS * FrozenPage.BLOCKS + 1;
        long last = first + FrozenPage.BLOCKS - 1;
        if (isWriting || last + depth > applied.tip().height()) {
            return Optional.empty();
        }
        BlockNode end = applied.at(last).orElseThrow();
        if (applied.commonHeight(tree.best()) < last || !tree.isViable(applied.tip()) || bodies.isUnwritten(end.id())) {
            return Optional.empty();
        }
        List<FrozenPage.Entry> entries = new ArrayList<>(FrozenPage.BLOCKS);
        for (long height = first; height <= last; height++) {
            applied.at(height)
                    .map(node -> new FrozenPage.Entry(node.id(), node.work()))
                    .ifPresent(entries::add);
        }
        if (entries.size() < FrozenPage.BLOCKS) {
            return Optional.empty();
        }
        if (applied.first() < tree.frozen().height()) {
            forgetFrozenAbove(applied.first());
        }
        List<Hash> sideBlocks = neededSideBlocks(last).stream()
                .filter(node -> node.height() <= last)
                .map(BlockNode::id)
                .toList();
        isWriting = true;
        return Optional.of(new FrozenPage(first, entries, tree.historyUpTo(end), sideBlocks));
    }

    /** Forgets the frozen blocks of an abandoned branch, and all their descendants, before the disk replaces them. */
    private void forgetFrozenAbove(long fork) {
        Set<BlockNode> abandoned = new LinkedHashSet<>();
        for (BlockNode node : tree.inMemory().upTo(Long.MAX_VALUE)) {
            if (isAbandoned(node, fork, abandoned)) {
                abandoned.add(node);
            }
        }
        abandoned.forEach(tree.inMemory()::remove);
        tree.frozen().ignoreAbove(fork);
    }

    private static boolean isAbandoned(BlockNode node, long fork, Set<BlockNode> abandoned) {
        BlockNode below = node.isFrozen() ? node : node.parentOrFail();
        return below.isFrozen() ? below.height() > fork : abandoned.contains(below);
    }

    /** The blocks up to {@code height + 1} of other branches that reach above it and lead to the best chain. */
    private Set<BlockNode> neededSideBlocks(long height) {
        Set<BlockNode> needed = new LinkedHashSet<>();
        for (BlockNode node : tree.inMemory().at(height + 1)) {
            if (!applied.contains(node)) {
                addPath(node, needed);
            }
        }
        return needed;
    }

    private void addPath(BlockNode node, Set<BlockNode> needed) {
        List<BlockNode> path = new ArrayList<>();
        BlockNode below = node;
        while (below != null && !needed.contains(below) && !applied.contains(below)) {
            path.add(below);
            BlockNode child = below;
            below = tree.inMemory().find(child.header().parent()).orElse(null);
            if (below == null && !applied.contains(child.header().parent(), child.height() - 1)) {
                return;
            }
        }
        needed.addAll(path);
    }

    /** Releases the memory of a page, which is on disk now. */
    public void written(FrozenPage page) {
        isWriting = false;
        Hash end = page.entries().get(FrozenPage.BLOCKS - 1).id();
        boolean isOnBothBranches = tree.find(end)
                .filter(applied::contains)
                .filter(tree.best()::contains)
                .isPresent();
        if (!isOnBothBranches) {
            return;
        }
        tree.frozen().grownTo(page.last());
        Set<BlockNode> needed = neededSideBlocks(page.last());
        for (BlockNode node : applied.dropBelow(page.last())) {
            node.children().removeIf(child -> !needed.contains(child));
            node.parentIsIn(tree.frozen());
        }
        tree.best().dropBelow(page.last());
        applied.at(page.last()).orElseThrow().parentIsIn(tree.frozen());
        for (BlockNode node : tree.inMemory().upTo(page.last())) {
            if (!needed.contains(node) && !isNeeded(node)) {
                forget(node);
            }
        }
        for (BlockNode node : List.copyOf(tree.inMemory().at(page.last() + 1))) {
            if (!needed.contains(node) && !applied.contains(node)) {
                BlockTree.from(node).forEach(tree.inMemory()::remove);
            }
        }
    }

    private void forget(BlockNode node) {
        tree.inMemory().remove(node);
        if (!node.isFrozen()) {
            node.parentOrFail().children().remove(node);
        }
    }

    /** Whether this node, which is not part of a needed side branch, stays in memory. */
    private boolean isNeeded(BlockNode node) {
        boolean isFrozen = node.height() < applied.first();
        return node.height() == 0 || (!isFrozen || node.state().isPresent()) && applied.contains(node);
    }

    /** The page is not on disk; it is written later. */
    public void writeFailed() {
        isWriting = false;
    }
}
