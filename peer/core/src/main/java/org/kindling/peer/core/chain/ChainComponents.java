package org.kindling.peer.core.chain;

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
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * The parts of a chain, created in their state at genesis.
 *
 * @param applied the best chain: the heaviest viable branch whose blocks are all applied
 */
record ChainComponents(
        NetworkSpec spec,
        HeaderRules rules,
        LedgerTransition transition,
        BlockTree tree,
        ChainIndex applied,
        BlockBodies bodies,
        StateCache states) {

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
                new StateCache(limits.statesKept()));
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
