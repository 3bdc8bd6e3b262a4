package org.kindling.peer.core.chain.tree;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Slot;

/**
 * One header in the block tree and the validation status of its block.
 *
 * <p>Two nodes of the same block are equal: those of frozen blocks are created whenever they are needed.
 */
public final class BlockNode {
    /**
     * Validation status of a block. It only advances, with two exceptions: any status may change to REFUSED, and a
     * block whose body is lost goes back to HEADER_ONLY.
     */
    public enum Status {
        /** The header is valid; the body is missing. */
        HEADER_ONLY,
        /** The body passed {@code CheckBody} and waits for the state of its parent. */
        BODY_CHECKED,
        /** The block is valid; its state may have been dropped from memory. */
        APPLIED,
        /** The block is invalid, and so are all its descendants. */
        REFUSED
    }

    private final BlockHeader header;
    private @Nullable BlockNode parent;
    /** Where the parent is found when it is not in memory. */
    private @Nullable FrozenNodes frozen;

    private final BigInteger work;
    private final List<BlockNode> children = new ArrayList<>(1);
    private Status status = Status.HEADER_ONLY;
    private Fault refusal = Fault.BLOCK_ON_REFUSED_PARENT;
    private @Nullable LedgerState state;
    private @Nullable Slot laggingJustifiedSlot;
    private @Nullable MountainRange history;

    public BlockNode(BlockHeader header, @Nullable BlockNode parent, BigInteger weight) {
        this.header = header;
        this.parent = parent;
        this.work = parent == null ? weight : parent.work.add(weight);
    }

    private BlockNode(FrozenBlock block, FrozenNodes frozen) {
        this.header = block.header();
        this.frozen = frozen;
        this.work = block.work();
        this.status = Status.APPLIED;
    }

    /** The node of a frozen block. */
    static BlockNode frozen(FrozenBlock block, FrozenNodes nodes) {
        return new BlockNode(block, nodes);
    }

    public BlockHeader header() {
        return header;
    }

    public Hash id() {
        return header.id();
    }

    public long height() {
        return header.height().value();
    }

    /** The parent block; null for genesis. */
    @Nullable
    BlockNode parent() {
        return parent == null && frozen != null && height() > 0 ? frozen.parentOf(this) : parent;
    }

    public BlockNode parentOrFail() {
        BlockNode known = parent();
        if (known == null) {
            throw new InvariantBroken("genesis has no parent");
        }
        return known;
    }

    /** Drops the reference to the parent, because this block is frozen now. */
    public void parentIsIn(FrozenNodes nodes) {
        parent = null;
        frozen = nodes;
    }

    /** Whether the block is frozen or genesis, so that all its ancestors are found by height. */
    public boolean isFrozen() {
        return parent == null;
    }

    /** The newest frozen block of the branch that ends here; genesis if there is none. */
    public BlockNode frozenAncestor() {
        BlockNode below = this;
        while (below.parent != null) {
            below = below.parent;
        }
        return below;
    }

    /** Total weight of the branch from genesis up to and including this block. */
    public BigInteger work() {
        return work;
    }

    public boolean isHeavierThan(BlockNode other) {
        return work.compareTo(other.work) > 0;
    }

    public List<BlockNode> children() {
        return children;
    }

    public boolean isApplied() {
        return status == Status.APPLIED;
    }

    public boolean isRefused() {
        return status == Status.REFUSED;
    }

    public void moveTo(Status next) {
        Check.invariant(status != Status.REFUSED, "block %s is refused and cannot change its status", id());
        status = next;
    }

    void refuse(Fault fault) {
        status = Status.REFUSED;
        refusal = fault;
        state = null;
    }

    /** Why the block is refused; meaningful only if it is. */
    public Fault refusal() {
        return refusal;
    }

    public Optional<LedgerState> state() {
        return Optional.ofNullable(state);
    }

    public void keepState(LedgerState kept) {
        state = kept;
        laggingJustifiedSlot = kept.votes().laggingJustifiedSlot().orElse(null);
        // Its ancestors have had their chance to be followed by the missing votes; a head there could never grow.
        for (BlockNode below = parent; below != null && below.startsLag(laggingJustifiedSlot); below = below.parent) {
            below.laggingJustifiedSlot = laggingJustifiedSlot;
        }
    }

    private boolean startsLag(@Nullable Slot justified) {
        return laggingJustifiedSlot == null
                && state != null
                && state.votes().justified().slot().equals(justified);
    }

    /**
     * See {@link org.kindling.peer.core.consensus.finality.BranchFinality#laggingJustifiedSlot}. Also empty if the
     * state of this block has not been in memory since the start of the peer.
     */
    Optional<Slot> laggingJustifiedSlot() {
        return Optional.ofNullable(laggingJustifiedSlot);
    }

    public void dropState() {
        state = null;
    }

    /** Merkle mountain range over all block ids up to and including this one. */
    Optional<MountainRange> history() {
        return Optional.ofNullable(history);
    }

    void keepHistory(MountainRange kept) {
        history = kept;
    }

    void dropHistory() {
        history = null;
    }

    /** This block as head of the best chain. The state root is the computed one, not the one that the header claims. */
    public PeerView.Head head() {
        return new PeerView.Head(
                header.height(), id(), state().orElseThrow().accounts().root(), header.timeMillis(), work);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BlockNode that && id().equals(that.id());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return header + " " + status;
    }
}
