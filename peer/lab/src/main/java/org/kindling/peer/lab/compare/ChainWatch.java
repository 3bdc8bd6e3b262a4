package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

/** Follows the best chains of all peers of one network, live or simulated, from the last final block on. */
public final class ChainWatch {
    /** Blocks read from a peer at once. */
    private static final int BLOCKS_MAX = 200;

    /** A block as far as payments are concerned. */
    public record SeenBlock(Hash parent, long height, List<Hash> transactions) {}

    /** The tip of a peer, and the height up to which its chain is final. */
    public record Tip(Hash block, long height, long finalHeight) {}

    /**
     * Transactions of the chains.
     *
     * @param included those in blocks that are not final
     * @param newlyFinal those in blocks that have become final since the last call
     */
    public record Progress(Set<Hash> included, Set<Hash> newlyFinal) {}

    private final Map<Hash, SeenBlock> blocks = new ConcurrentHashMap<>();
    private volatile long finalHeight;

    /** Reads new blocks of the best chain. Call this on the thread of the peer. */
    public Tip read(PeerView view) {
        PeerView.Head head = view.head();
        Tip tip = new Tip(
                head.block(),
                head.height().value(),
                view.finality().lastHeight().value());
        return read(tip, id -> view.block(id).map(ChainWatch::seen));
    }

    private static SeenBlock seen(Block block) {
        return new SeenBlock(
                block.header().parent(),
                block.height().value(),
                block.transactions().stream().map(Transaction::id).toList());
    }

    /** Reads new blocks from this tip down, each by its id. */
    public Tip read(Tip tip, Function<Hash, Optional<SeenBlock>> source) {
        Hash id = tip.block();
        for (int read = 0; read < BLOCKS_MAX && !blocks.containsKey(id); read++) {
            Optional<SeenBlock> block = source.apply(id).filter(found -> found.height() > finalHeight);
            if (block.isEmpty()) {
                break;
            }
            blocks.put(id, block.get());
            id = block.get().parent();
        }
        return tip;
    }

    /** Evaluates these tips. Call this on one thread. */
    public Progress update(List<Tip> tips) {
        Set<Hash> newlyFinal = new HashSet<>();
        tips.stream()
                .max((one, other) -> Long.compare(one.finalHeight(), other.finalHeight()))
                .ifPresent(best -> {
                    for (SeenBlock block : chain(best.block())) {
                        if (block.height() <= best.finalHeight()) {
                            newlyFinal.addAll(block.transactions());
                        }
                    }
                    finalHeight = Math.max(finalHeight, best.finalHeight());
                    blocks.values().removeIf(block -> block.height() <= finalHeight);
                });
        Set<Hash> included = new HashSet<>();
        for (Hash tip : distinct(tips)) {
            chain(tip).forEach(block -> included.addAll(block.transactions()));
        }
        return new Progress(included, newlyFinal);
    }

    /**
     * The number of the branch of each tip, counted from 0: tips on one chain have the same, even if one is behind.
     * Branch 0 has the highest block. Rationale: a tip whose parent is on a chain counts as part of it, because two
     * blocks for one slot are usual and soon forgotten.
     */
    public Map<Hash, Integer> branches(List<Tip> tips) {
        List<Tip> highestFirst = new ArrayList<>(tips);
        highestFirst.sort((one, other) -> Long.compare(other.height(), one.height()));
        Map<Hash, Integer> branches = new LinkedHashMap<>();
        List<Set<Hash>> chains = new ArrayList<>();
        for (Tip tip : highestFirst) {
            if (!branches.containsKey(tip.block())) {
                int branch = tip.height() <= finalHeight ? 0 : branchOf(tip.block(), chains);
                if (branch == chains.size()) {
                    chains.add(ids(tip.block()));
                }
                branches.put(tip.block(), branch);
            }
        }
        return branches;
    }

    private int branchOf(Hash block, List<Set<Hash>> chains) {
        SeenBlock known = blocks.get(block);
        Hash parent = known == null ? block : known.parent();
        int branch = 0;
        while (branch < chains.size()
                && !chains.get(branch).contains(block)
                && !chains.get(branch).contains(parent)) {
            branch++;
        }
        return branch;
    }

    private static Set<Hash> distinct(List<Tip> tips) {
        Set<Hash> all = new LinkedHashSet<>();
        tips.forEach(tip -> all.add(tip.block()));
        return all;
    }

    private Set<Hash> ids(Hash tip) {
        Set<Hash> ids = new HashSet<>();
        Hash next = tip;
        for (SeenBlock block = blocks.get(next); block != null; block = blocks.get(next)) {
            ids.add(next);
            next = block.parent();
        }
        ids.add(next);
        return ids;
    }

    /** The known blocks below a tip that are not final yet, from the tip down. */
    private List<SeenBlock> chain(Hash tip) {
        List<SeenBlock> chain = new ArrayList<>();
        for (SeenBlock block = blocks.get(tip); block != null; block = blocks.get(block.parent())) {
            chain.add(block);
        }
        return chain;
    }
}
