package org.kindling.peer.core.chain;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.rules.ConsensusRules;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Freezes old blocks while a start reads the block log, so that a long log which was never frozen takes no more memory
 * than any other.
 *
 * <p>It produces the pages that {@link Freezer} would have written while the log grew. In a network with validators,
 * states and votes are not known yet, so a page is due once it is not newer than the last final checkpoint, and {@link
 * #isOnFinalBranch} must be checked at the end. Later pages are left to the running peer: the heaviest branch may not
 * be the best one, and a validator may need a lighter one to vote again.
 */
public final class LogFreezer {
    private final NetworkSpec spec;
    private final HeaderRules rules;
    private final FrozenChain frozen;
    private final Optional<Checkpoint> lastFinal;
    /** The blocks that are not frozen, parents before their children. */
    private final Map<Hash, Node> nodes = new LinkedHashMap<>();
    /** The last frozen block, or genesis. */
    private Node end;

    private Node tip;
    private MountainRange history;
    /** Whether the next page is newer than the last final checkpoint. */
    private boolean isAtFinal;

    /** Whether a page was returned. */
    private boolean hasFrozen;

    /** Whether the log continues a branch that was forgotten. */
    private boolean hasLostBranch;

    private record Node(Hash id, Hash parent, long height, long timeMillis, BigInteger work) {
        static Node of(BlockHeader header, BigInteger work) {
            return new Node(header.id(), header.parent(), header.height().value(), header.timeMillis(), work);
        }
    }

    /**
     * @param frozen grows with the pages that {@link #add} returns
     * @param lastFinal the last final checkpoint; nothing is frozen without it in a network with validators
     */
    public LogFreezer(NetworkSpec spec, FrozenChain frozen, Optional<Checkpoint> lastFinal) {
        this.spec = spec;
        this.rules = ConsensusRules.of(spec);
        this.frozen = frozen;
        this.lastFinal = lastFinal;
        BlockHeader genesis = Genesis.of(spec).block().header();
        Optional<FrozenBlock> last = frozen.at(frozen.height());
        this.end = last.map(block -> Node.of(block.header(), block.work()))
                .orElseGet(() -> Node.of(genesis, rules.weight(genesis)));
        this.tip = end;
        this.history = frozen.history(end.height()).orElseGet(() -> MountainRange.EMPTY.append(genesis.id()));
    }

    /** Adds the next block of the log; returns the page that is due now, if there is one. */
    public Optional<FrozenPage> add(BlockHeader header) {
        Optional<BigInteger> before = nodes.containsKey(header.id()) ? Optional.empty() : workUpTo(header);
        if (before.isEmpty()) {
            long height = header.height().value();
            hasLostBranch |= hasFrozen && height <= end.height() + 1 && !isKnown(header.id(), height);
            return Optional.empty();
        }
        Node node = Node.of(header, before.get().add(rules.weight(header)));
        nodes.put(node.id(), node);
        if (node.work().compareTo(tip.work()) <= 0) {
            return Optional.empty();
        }
        tip = node;
        boolean isDue = !isAtFinal
                && node.height() % FrozenPage.BLOCKS == 0
                && node.height() >= end.height() + FrozenPage.BLOCKS + Freezer.DEPTH;
        return isDue ? next() : Optional.empty();
    }

    private boolean isKnown(Hash id, long height) {
        return nodes.containsKey(id) || frozen.id(height).filter(id::equals).isPresent();
    }

    /** Total weight up to the parent; empty if the parent is unknown, or the block itself is frozen. */
    private Optional<BigInteger> workUpTo(BlockHeader header) {
        Node parent = header.parent().equals(end.id()) ? end : nodes.get(header.parent());
        if (parent != null) {
            return Optional.of(parent.work());
        }
        long height = header.height().value();
        boolean isBranch = height <= end.height()
                && frozen.id(height).filter(header.id()::equals).isEmpty();
        return isBranch
                ? frozen.at(height - 1)
                        .filter(block -> block.header().id().equals(header.parent()))
                        .map(FrozenBlock::work)
                : Optional.empty();
    }

    private Optional<FrozenPage> next() {
        long last = end.height() + FrozenPage.BLOCKS;
        List<Node> page = branch(tip, last);
        isAtFinal = !page.isEmpty() && !isFinal(page.getLast());
        if (page.isEmpty() || isAtFinal) {
            return Optional.empty();
        }
        List<FrozenPage.Entry> entries = new ArrayList<>(FrozenPage.BLOCKS);
        for (Node node : page) {
            history = history.append(node.id());
            entries.add(new FrozenPage.Entry(node.id(), node.work()));
        }
        long first = end.height() + 1;
        hasFrozen = true;
        end = page.getLast();
        List<Hash> sideBlocks = forgetUpTo(last, entries);
        return Optional.of(new FrozenPage(first, entries, history, sideBlocks));
    }

    /**
     * The ancestors of a block above the frozen ones and up to this height, lowest first; none if it does not descend
     * from the frozen blocks.
     */
    private List<Node> branch(Node top, long last) {
        List<Node> branch = new ArrayList<>(FrozenPage.BLOCKS);
        @Nullable Node below = top;
        while (below != null && below.height() > end.height()) {
            if (below.height() <= last) {
                branch.add(below);
            }
            below = below.parent().equals(end.id()) ? end : nodes.get(below.parent());
        }
        Collections.reverse(branch);
        return end.equals(below) ? branch : List.of();
    }

    private boolean isFinal(Node node) {
        return !spec.voting().isOn()
                || lastFinal
                        .filter(checkpoint -> !spec.slotAt(node.timeMillis()).isAfter(checkpoint.slot()))
                        .isPresent();
    }

    /**
     * Forgets the blocks up to this height, except those of other branches that reach above it.
     *
     * @return the exceptions
     */
    private List<Hash> forgetUpTo(long last, List<FrozenPage.Entry> page) {
        Set<Hash> needed = new LinkedHashSet<>();
        List<Node> newestFirst = new ArrayList<>(nodes.values());
        Collections.reverse(newestFirst);
        for (Node node : newestFirst) {
            if (node.height() > last || needed.contains(node.id())) {
                needed.add(node.id());
                needed.add(node.parent());
            }
        }
        page.forEach(entry -> needed.remove(entry.id()));
        nodes.keySet().retainAll(needed);
        return nodes.values().stream()
                .filter(node -> node.height() <= last)
                .map(Node::id)
                .toList();
    }

    /**
     * False if the last final checkpoint turned out to be on another branch than the returned pages. Earlier pages may
     * be of another branch: the running peer replaces them.
     */
    public boolean isOnFinalBranch() {
        if (!hasFrozen || lastFinal.isEmpty() || lastFinal.get().block().equals(end.id())) {
            return true;
        }
        Node checkpoint = nodes.get(lastFinal.get().block());
        return checkpoint == null
                ? !hasLostBranch
                : !branch(checkpoint, checkpoint.height()).isEmpty();
    }
}
