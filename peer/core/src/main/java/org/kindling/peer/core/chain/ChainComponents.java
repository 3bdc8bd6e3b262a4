package org.kindling.peer.core.chain;

import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.core.chain.body.BlockBodies;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockTree;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.rules.ConsensusRules;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * The parts of a chain, created in their state at genesis.
 *
 * @param applied the best chain: the heaviest viable branch whose blocks are all applied
 * @param baseHeight of the snapshot with which the chain begins; 0 if it begins at genesis
 */
record ChainComponents(
        NetworkSpec spec,
        HeaderRules rules,
        LedgerTransition transition,
        BlockTree tree,
        ChainIndex applied,
        BlockBodies bodies,
        StateCache states,
        long baseHeight) {

    /** @param frozenMax height up to which frozen blocks are used */
    static ChainComponents atGenesis(NetworkSpec spec, Limits.Chain limits, Archive archive, long frozenMax) {
        Genesis genesis = Genesis.of(spec);
        HeaderRules rules = ConsensusRules.of(spec);
        BlockNode root = new BlockNode(
                genesis.block().header(), null, rules.weight(genesis.block().header()));
        BlockTree tree = new BlockTree(root, archive.frozen(), frozenMax, limits);
        tree.genesis().moveTo(BlockNode.Status.APPLIED);
        tree.genesis().keepState(new LedgerState(genesis.state(), spec.genesisSupply(), genesis.votes(spec)));
        return new ChainComponents(
                spec,
                rules,
                new LedgerTransition(spec),
                tree,
                tree.frozenBranch(),
                new BlockBodies(genesis.block(), archive, limits),
                new StateCache(limits),
                0);
    }

    /** The parts of another chain of this network, which begins at a snapshot. */
    ChainComponents above(VerifiedSnapshot base, Limits.Chain limits) {
        BlockHeader genesis = tree.genesis().header();
        BlockTree above =
                new BlockTree(new BlockNode(genesis, null, rules.weight(genesis)), base, base.height(), limits);
        above.best().tip().keepState(base.state());
        above.startForkChoiceAt(above.best().tip(), base.header().timeMillis() + 1, Slot.GENESIS);
        return new ChainComponents(
                spec,
                rules,
                transition,
                above,
                above.frozenBranch(),
                bodies.another(),
                new StateCache(limits),
                base.height());
    }

    /** Adds the blocks above the snapshot, which are all on disk, to the chain that ends with its block. */
    void moveOnto(ChainComponents history) {
        BlockTree target = history.tree();
        for (BlockNode node : BlockTree.from(applied.at(baseHeight).orElseThrow())) {
            Optional<BlockNode> parent = target.parentOf(node.header());
            if (node.height() > baseHeight && !node.isRefused() && parent.isPresent()) {
                BlockNode copy = target.add(node.header(), parent.get(), rules.weight(node.header()));
                if (node.isApplied()) {
                    copy.moveTo(BlockNode.Status.APPLIED);
                }
                node.state()
                        .ifPresent(state -> history.states().keep(copy, state, /* transactions= */ 0, applied.tip()));
            }
        }
        history.applied().moveTo(target.find(applied.tip().id()).orElseThrow());
        target.continueForkChoiceOf(tree);
    }

    /**
     * Starts the fork choice from this justified checkpoint, if its block is known.
     *
     * @param justified the latest slot that votes in blocks have justified
     */
    void startForkChoiceAt(Checkpoint checkpoint, Slot justified) {
        long endMillis = spec.beginOf(checkpoint.slot().plus(1));
        tree.find(checkpoint.block()).ifPresent(block -> tree.startForkChoiceAt(block, endMillis, justified));
    }
}
