package org.kindling.peer.core.chain;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.body.BlockBodies;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockTree;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/** View of the block tree by slots, as needed for votes. */
public final class Checkpoints {
    private final NetworkSpec spec;
    private final BlockTree tree;
    private final ChainIndex applied;
    private final BlockBodies bodies;

    /** The slot of the first known block, if the chain begins at a snapshot. */
    private final Slot first;

    Checkpoints(ChainComponents chainComponents) {
        this.spec = chainComponents.spec();
        this.tree = chainComponents.tree();
        this.applied = chainComponents.applied();
        this.bodies = chainComponents.bodies();
        this.first = spec.slotAt(
                applied.at(chainComponents.baseHeight()).orElseThrow().header().timeMillis());
    }

    /** The checkpoint of the best chain at this slot. */
    public Checkpoint at(Slot slot) {
        return new Checkpoint(slot, blocksAt(slot, applied.tip()).get(0));
    }

    /** Whether source and target of this vote are checkpoints of one branch; false if the target block is unknown. */
    public boolean areOfOneBranch(Vote.Content content) {
        return tree.find(content.target().block())
                .filter(node -> has(node, content.target()))
                .filter(node -> has(node, content.source()))
                .isPresent();
    }

    /** Whether the branch of the later checkpoint contains the block of the earlier one. */
    public boolean isOn(Checkpoint later, Checkpoint earlier) {
        return tree.find(later.block()).filter(node -> has(node, earlier)).isPresent();
    }

    /** Whether the first block is the second one or an ancestor of it. */
    public boolean isAncestor(Hash below, Hash above) {
        return tree.find(above)
                .flatMap(node -> tree.find(below).filter(other -> applied.isAncestor(other, node)))
                .isPresent();
    }

    /** Height of the highest common ancestor of the best chain and this block; genesis if the block is unknown. */
    public Height sharedHeight(Hash block) {
        return tree.find(block)
                .map(node -> applied.commonAncestorWith(node).header().height())
                .orElse(Height.GENESIS);
    }

    /** Finality as of this applied block, if its state is in memory. */
    public Optional<BranchFinality> votesAt(Hash block) {
        return tree.find(block).flatMap(BlockNode::state).map(LedgerState::votes);
    }

    /** Whether this applied block and all its ancestors are on disk. */
    public boolean isWritten(Hash block) {
        return !bodies.isUnwritten(block);
    }

    /** Below a snapshot nothing can be told, and nothing matters, because its block is final. */
    private boolean has(BlockNode branch, Checkpoint checkpoint) {
        return first.isAfter(checkpoint.slot())
                || blocksAt(checkpoint.slot(), branch).contains(checkpoint.block());
    }

    private List<Hash> blocksAt(Slot slot, BlockNode branch) {
        boolean isLater = spec.slotAt(branch.header().timeMillis()).isAfter(slot);
        // During a sync, a header can be very far above the applied blocks.
        ChainIndex nearest =
                branch.height() > applied.tip().height() && tree.best().contains(branch) ? tree.best() : applied;
        return isLater ? nearest.newestBefore(spec.beginOf(slot.plus(1)), branch) : List.of(branch.id());
    }
}
