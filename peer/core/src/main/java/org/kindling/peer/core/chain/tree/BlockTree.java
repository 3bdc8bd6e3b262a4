package org.kindling.peer.core.chain.tree;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Slot;

/**
 * All known headers, linked to their parents, and the heaviest viable branch without a refused block.
 *
 * <p>The fork choice starts from the latest justified checkpoint, or from genesis. A branch is viable if it descends
 * from the justified block and its first block above it is not older than the end of the checkpoint's slot. Rationale:
 * an older child would replace the justified block as checkpoint of that slot, and votes could not continue from there.
 *
 * <p>Of two branches of equal weight the one whose tip was seen first stays the best. Rationale: publishing a competing
 * block late gains nothing, and all peers agree as soon as either branch grows.
 */
public final class BlockTree {
    private static final int SIDE_HEADERS_MAX = 64;

    private final SideBranches sideBranches;
    private final BlockNodes nodes = new BlockNodes();
    private final HistoryTrees historyTrees = new HistoryTrees();
    private final BlockNode genesis;
    private final FrozenNodes frozen;
    private final ChainIndex best;
    private BlockNode justifiedBlock;
    private long childrenFromMillis;
    /** Latest slot that votes in blocks have justified, on any branch. */
    private Slot justifiedInBlocks = Slot.GENESIS;

    private final Deque<BlockNode> latest = new ArrayDeque<>();
    /** Block with votes from validators that is not applied here yet; while it is set, the best branch contains it. */
    private @Nullable BlockNode wanted;

    /**
     * @param frozen blocks that were written in earlier runs
     * @param frozenMax height up to which they are used
     */
    public BlockTree(BlockNode genesis, FrozenChain frozen, long frozenMax, Limits.Chain limits) {
        this.genesis = genesis;
        nodes.add(genesis);
        historyTrees.added(genesis);
        this.frozen = new FrozenNodes(frozen, genesis, nodes);
        this.frozen.ignoreAbove(frozenMax);
        this.best = frozenBranch();
        this.justifiedBlock = this.genesis;
        this.sideBranches = new SideBranches(nodes, best, limits);
    }

    public BlockNode genesis() {
        return genesis;
    }

    /** A new index of the branch that consists of genesis and the frozen blocks. */
    public final ChainIndex frozenBranch() {
        BlockNode tip = frozen.at(frozen.height());
        nodes.add(tip);
        return new ChainIndex(tip, frozen);
    }

    public FrozenNodes frozen() {
        return frozen;
    }

    public BlockNodes inMemory() {
        return nodes;
    }

    public Optional<BlockNode> find(Hash id) {
        return frozen.find(id);
    }

    /** As {@link #find(Hash)}; reads the disk only if the block may be frozen. */
    public Optional<BlockNode> find(BlockHeader header) {
        return frozen.find(header.id(), header.height().value());
    }

    /** The parent, if it is known; reads the disk only if the parent may be frozen. */
    public Optional<BlockNode> parentOf(BlockHeader header) {
        return frozen.find(header.parent(), header.height().value() - 1);
    }

    /** Keeps the node of a frozen block in memory, because it has a state. */
    public void keepInMemory(BlockNode node) {
        nodes.add(node);
    }

    /** The heaviest viable branch of headers, with or without bodies. */
    public ChainIndex best() {
        return best;
    }

    public MountainRange historyUpTo(BlockNode node) {
        return historyTrees.upTo(node);
    }

    /** Adds a valid header that is not in the tree yet. */
    public BlockNode add(BlockHeader header, BlockNode parent, BigInteger weight) {
        BlockNode node = new BlockNode(header, parent, weight);
        nodes.add(node);
        parent.children().add(node);
        historyTrees.added(node);
        latest.addLast(node);
        if (latest.size() > SIDE_HEADERS_MAX) {
            latest.removeFirst();
        }
        if (node.isHeavierThan(best.tip()) && mayBeBest(node)) {
            best.moveTo(node);
        }
        return node;
    }

    private boolean mayBeBest(BlockNode node) {
        return wanted == null ? isViable(node) : best.commonAncestorWith(node).height() >= wanted.height();
    }

    /**
     * Whether the block may be the head: it descends from the justified block, and its branch contains the votes that
     * justify the latest checkpoint, or is recent enough to include them soon.
     */
    public boolean isViable(BlockNode node) {
        return node.laggingJustifiedSlot().filter(justifiedInBlocks::isAfter).isEmpty() && descendsFromJustified(node);
    }

    /** The newest header beside the best branch, from this time on, whose block is neither applied nor refused. */
    @SuppressWarnings("ReferenceEquality") // a header that was forgotten may have been added again since
    public Optional<BlockNode> newestSideHeader(long fromMillis) {
        return latest.stream()
                .filter(node -> node.header().timeMillis() >= fromMillis)
                .filter(node -> nodes.find(node.id()).orElse(null) == node && !best.contains(node))
                .filter(node -> !node.isApplied() && !node.isRefused())
                .reduce((older, newer) -> newer);
    }

    /** Whether one of the latest headers ends another branch that is exactly as heavy as that of this block. */
    public boolean hasRival(BlockNode tip) {
        return latest.stream()
                .anyMatch(node -> node.work().equals(tip.work()) && !node.equals(tip) && !node.isRefused());
    }

    /**
     * Makes the heaviest branch through this block the best one until the block is applied, refused or forgotten, even
     * if that branch does not descend from the justified block. Rationale: validators have voted for the block, so it
     * is about to be justified, and the blocks of a lighter branch are not fetched otherwise.
     */
    public void seek(BlockNode block) {
        if (!best.contains(block) && !block.isApplied() && !block.isRefused()) {
            wanted = block;
            moveToHeaviest();
        }
    }

    public boolean isFetchingWanted() {
        return wanted != null;
    }

    /** Ends the preference that {@link #seek} has set for this block; must be called when a block is applied. */
    public void endSeek(BlockNode block) {
        if (block.equals(wanted)) {
            wanted = null;
            moveToHeaviest();
        }
    }

    /** Whether the block is the justified block or a viable descendant of it. */
    public boolean descendsFromJustified(BlockNode node) {
        if (justifiedBlock.equals(genesis) && childrenFromMillis == 0) {
            return true;
        }
        if (node.height() <= justifiedBlock.height()) {
            return node.equals(justifiedBlock);
        }
        return best.newestBefore(childrenFromMillis, node).contains(justifiedBlock.id());
    }

    /**
     * Sets the justified block, which must be applied, from which the fork choice starts.
     *
     * @param endMillis end of the checkpoint's slot, Unix milliseconds; older children of the block are not viable
     * @param votedSlot the latest slot that votes in blocks have justified, on any branch
     */
    public void startForkChoiceAt(BlockNode block, long endMillis, Slot votedSlot) {
        justifiedBlock = block;
        childrenFromMillis = endMillis;
        justifiedInBlocks = votedSlot;
        if (!mayBeBest(best.tip())) {
            moveToHeaviest();
        }
    }

    /** Starts the fork choice where that of another tree does, whose blocks this one has. */
    public void continueForkChoiceOf(BlockTree other) {
        startForkChoiceAt(
                find(other.justifiedBlock.id()).orElseThrow(), other.childrenFromMillis, other.justifiedInBlocks);
    }

    /** The block from which the fork choice starts. */
    public BlockNode justified() {
        return justifiedBlock;
    }

    /** All viable blocks whose state is in memory. */
    public List<BlockNode> viableWithState() {
        return nodes.all().stream()
                .filter(node -> node.isApplied() && node.state().isPresent())
                .filter(this::isViable)
                .toList();
    }

    /**
     * Refuses a block and its descendants.
     *
     * @return those that were not refused before
     */
    public List<BlockNode> refuse(BlockNode refused, Fault fault) {
        List<BlockNode> newlyRefused =
                from(refused).stream().filter(node -> !node.isRefused()).toList();
        newlyRefused.forEach(node -> node.refuse(node.equals(refused) ? fault : Fault.BLOCK_ON_REFUSED_PARENT));
        if (best.contains(refused)) {
            moveToHeaviest();
        }
        return newlyRefused;
    }

    /**
     * Removes a header without a body and all its descendants.
     *
     * @return the removed nodes
     */
    public List<BlockNode> forget(BlockNode lowest) {
        List<BlockNode> removed = from(lowest);
        removed.forEach(nodes::remove);
        lowest.parentOrFail().children().remove(lowest);
        if (best.contains(lowest)) {
            moveToHeaviest();
        }
        return removed;
    }

    /** A block and all its descendants. */
    public static List<BlockNode> from(BlockNode lowest) {
        List<BlockNode> found = new ArrayList<>();
        Deque<BlockNode> open = new ArrayDeque<>(List.of(lowest));
        while (!open.isEmpty()) {
            BlockNode node = open.pop();
            found.add(node);
            node.children().forEach(open::push);
        }
        return found;
    }

    private void moveToHeaviest() {
        if (wanted != null && (wanted.isRefused() || !nodes.contains(wanted.id()))) {
            wanted = null;
        }
        best.moveTo(wanted == null ? heaviestViable() : heaviestOn(wanted));
    }

    private BlockNode heaviestOn(BlockNode lowest) {
        BlockNode heaviest = lowest;
        for (BlockNode node : from(lowest)) {
            if (!node.isRefused() && node.isHeavierThan(heaviest)) {
                heaviest = node;
            }
        }
        return heaviest;
    }

    /**
     * Goes through the newest blocks first, so that few need the check for viability, which is expensive while nothing
     * becomes final.
     */
    private BlockNode heaviestViable() {
        List<BlockNode> all = new ArrayList<>(nodes.all());
        BlockNode heaviest = justifiedBlock;
        for (int i = all.size() - 1; i >= 0; i--) {
            BlockNode node = all.get(i);
            if (!heaviest.isHeavierThan(node) && !node.isRefused() && isViable(node)) {
                heaviest = node;
            }
        }
        return heaviest;
    }

    /** Removes surplus headers beside the best branch, except those whose bodies are here. */
    public void prune(Predicate<BlockNode> hasBody, long appliedHeight) {
        sideBranches.prune(hasBody, appliedHeight);
    }
}
