package org.kindling.peer.core.chain.tree;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;

/**
 * Bounds the number of headers beside the heaviest branch: few cheap ones, many with real work.
 *
 * <p>A header is light if its branch, from the fork up to it, has less than a quarter of the work that the best branch
 * has over as many blocks. Rationale: the target follows the time between blocks, so a branch that forks off long ago
 * and spaces its blocks widely costs almost nothing. The branch of a partitioned half of the network is heavy, even
 * after weeks.
 *
 * <p>Applied blocks, blocks with bodies here and the ancestors of both are never removed.
 */
final class SideBranches {
    private static final BigInteger LIGHT = BigInteger.valueOf(4);

    private final BlockNodes nodes;
    private final ChainIndex best;
    private final int lightMax;
    private final int heavyMax;
    private long pruneAbove;

    SideBranches(BlockNodes nodes, ChainIndex best, Limits.Chain limits) {
        this.nodes = nodes;
        this.best = best;
        this.lightMax = limits.sideHeadersMax();
        this.heavyMax = limits.heavySideHeadersMax();
        this.pruneAbove = lightMax;
    }

    /**
     * Removes side headers once there may be too many light ones. Half of the allowed number of light headers stays;
     * the lightest branches go first, each from its tip.
     *
     * @param appliedHeight height of the head; the number of heavy headers that may stay is limited to it, too.
     *     Rationale: a peer that has just joined cannot know yet which headers are light
     */
    void prune(Predicate<BlockNode> hasBody, long appliedHeight) {
        if (size() <= pruneAbove) {
            return;
        }
        List<BlockNode> inOrder = removable(hasBody);
        Map<BlockNode, BigInteger> heaviestTips = heaviestTips(inOrder);
        Set<BlockNode> heavy = heavy(inOrder);
        Comparator<BlockNode> heaviestTipFirst = Comparator.comparing(heaviestTips::get, Comparator.reverseOrder());
        List<BlockNode> ranked = new ArrayList<>(inOrder);
        ranked.sort(Comparator.<BlockNode, Boolean>comparing(node -> !heavy.contains(node))
                .thenComparing(heaviestTipFirst)
                .thenComparingLong(BlockNode::height));
        int heavyKept = (int) Math.min(heavy.size(), Math.min(heavyMax, appliedHeight));
        int light = Math.min(ranked.size() - heavyKept, lightMax / 2);
        remove(ranked.subList(heavyKept + light, ranked.size()), inOrder);
        pruneAbove = size() - light + lightMax;
    }

    private long size() {
        return (long) nodes.size() - best.size();
    }

    private List<BlockNode> removable(Predicate<BlockNode> hasBody) {
        Set<BlockNode> kept = new LinkedHashSet<>();
        List<BlockNode> sideNodes = new ArrayList<>();
        for (BlockNode node : nodes.all()) {
            if (!best.contains(node) && !node.isApplied()) {
                sideNodes.add(node);
            }
        }
        for (BlockNode node : sideNodes) {
            BlockNode below = node;
            while (hasBody.test(node) && !best.contains(below) && !below.isApplied() && kept.add(below)) {
                below = below.parentOrFail();
            }
        }
        sideNodes.removeIf(kept::contains);
        return sideNodes;
    }

    /** Total weight of the heaviest tip above each header. Requires parents before their children. */
    private static Map<BlockNode, BigInteger> heaviestTips(List<BlockNode> inOrder) {
        Map<BlockNode, BigInteger> heaviestTips = new LinkedHashMap<>();
        for (int i = inOrder.size() - 1; i >= 0; i--) {
            BlockNode node = inOrder.get(i);
            BigInteger tip = heaviestTips.merge(node, node.work(), BigInteger::max);
            heaviestTips.merge(node.parentOrFail(), tip, BigInteger::max);
        }
        return heaviestTips;
    }

    /** The headers that are not light, and their ancestors. */
    private Set<BlockNode> heavy(List<BlockNode> inOrder) {
        Map<BlockNode, BlockNode> forks = new LinkedHashMap<>();
        for (BlockNode node : inOrder) {
            BlockNode parent = node.parentOrFail();
            forks.put(node, forks.getOrDefault(parent, parent));
        }
        Set<BlockNode> heavy = new LinkedHashSet<>();
        for (int i = inOrder.size() - 1; i >= 0; i--) {
            BlockNode node = inOrder.get(i);
            if (heavy.contains(node) || !isLight(node, forks.getOrDefault(node, node))) {
                heavy.add(node);
                heavy.add(node.parentOrFail());
            }
        }
        heavy.retainAll(forks.keySet());
        return heavy;
    }

    private boolean isLight(BlockNode node, BlockNode fork) {
        BlockNode counterpart =
                best.at(Math.min(node.height(), best.tip().height())).orElseThrow();
        BigInteger own = node.work().subtract(fork.work());
        return own.multiply(LIGHT).compareTo(counterpart.work().subtract(fork.work())) < 0;
    }

    /** Removes these headers and their descendants. */
    private void remove(List<BlockNode> lowest, List<BlockNode> inOrder) {
        Set<BlockNode> removed = new LinkedHashSet<>();
        removed.addAll(lowest);
        Set<BlockNode> parents = new LinkedHashSet<>();
        for (BlockNode node : inOrder) {
            if (removed.contains(node) || removed.contains(node.parentOrFail())) {
                removed.add(node);
                nodes.remove(node);
                parents.add(node.parentOrFail());
            }
        }
        for (BlockNode parent : parents) {
            parent.children().removeIf(removed::contains);
        }
    }
}
