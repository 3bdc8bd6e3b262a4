package org.kindling.peer.core.chain;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.body.ApplyBlock;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockNode.Status;
import org.kindling.peer.core.chain.tree.FrozenBlockLost;
import org.kindling.peer.core.chain.tree.FrozenNodes;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * Restores the chain from disk.
 *
 * <p>Blocks on disk were checked before they were written, or were made here, so only their state roots are compared
 * again during the replay. The replay starts at the newest whole snapshot below the heaviest block, or at genesis. A
 * block whose body is missing or does not match counts as never received, with all its descendants, and is fetched
 * again.
 */
final class ChainRestore {
    private static final int BRANCHES_MAX = 32;
    /** States kept of the newest frozen blocks, as many as other peers may ask about. */
    private static final int FROZEN_STATES = 256;

    private final ChainComponents chainComponents;

    private long transactions;

    /**
     * A chain as it is on disk.
     *
     * @param transactions number of transactions that were applied again
     */
    record Restored(ChainComponents components, long transactions) {}

    private ChainRestore(ChainComponents chainComponents) {
        this.chainComponents = chainComponents;
    }

    /** The chain as it is on disk, up to the first frozen block that is needed and lost. */
    static Restored run(NetworkSpec spec, Limits.Chain limits, Archive archive, StoredState storedState) {
        long frozenMax = Long.MAX_VALUE;
        while (true) {
            ChainComponents chainComponents = ChainComponents.atGenesis(spec, limits, archive, frozenMax);
            try {
                ChainRestore restore = new ChainRestore(chainComponents);
                restore.run(storedState);
                return new Restored(chainComponents, restore.transactions);
            } catch (FrozenBlockLost lost) {
                frozenMax = lost.height() - 1;
            }
        }
    }

    /** Adds the stored blocks above a snapshot to the chain that begins with it. */
    static void above(ChainComponents chainComponents, StoredState storedState) {
        new ChainRestore(chainComponents).run(storedState);
    }

    private void run(StoredState storedState) {
        // The blocks above a snapshot of another peer were written before their ancestors.
        storedState.headers().stream()
                .filter(header -> header.height().value() > chainComponents.baseHeight())
                .sorted(Comparator.comparing(BlockHeader::height))
                .forEachOrdered(this::restore);
        // Only descendants of the last final checkpoint, and of the one that its certificate justifies, are restored,
        // however heavy other branches are.
        storedState
                .lastFinal()
                .map(LastFinal::checkpoint)
                .ifPresent(checkpoint -> chainComponents.startForkChoiceAt(checkpoint, Slot.GENESIS));
        storedState
                .lastFinal()
                .map(LastFinal::justified)
                .ifPresent(checkpoint -> chainComponents.startForkChoiceAt(checkpoint, Slot.GENESIS));
        storedState.snapshot().ifPresent(this::restore);
        replayHeaviest(storedState.headers());
        if (chainComponents.spec().voting().isOn()
                && !justifies(storedState.lastSigned().source())) {
            replayBranchThatJustifies(storedState.lastSigned().source(), storedState.headers());
        }
    }

    private void replayHeaviest(List<BlockHeader> headers) {
        while (!replayTo(heaviest(headers))) {
            // each failure excludes one branch; the replay to genesis always succeeds
        }
    }

    private boolean justifies(Slot source) {
        Slot justified = chainComponents
                .applied()
                .tip()
                .state()
                .orElseThrow()
                .votes()
                .justified()
                .slot();
        return !source.isAfter(justified);
    }

    /**
     * Looks for a branch that justifies the checkpoint from which the local validator key last voted, if the heaviest
     * branch does not. That branch is on disk too, and possibly on no other peer; without it the key could never vote
     * again.
     */
    private void replayBranchThatJustifies(Slot source, List<BlockHeader> headers) {
        List<BlockNode> ends = headers.stream()
                .flatMap(header -> chainComponents.tree().find(header).stream())
                .filter(node -> !node.equals(chainComponents.applied().tip()) && node.isApplied())
                .filter(node -> node.children().stream().noneMatch(BlockNode::isApplied))
                .filter(chainComponents.tree()::descendsFromJustified)
                .sorted(Comparator.comparing(BlockNode::work).reversed())
                .limit(BRANCHES_MAX)
                .toList();
        for (BlockNode end : ends) {
            if (replayTo(end) && justifies(source)) {
                return;
            }
        }
        replayHeaviest(headers);
    }

    private void restore(BlockHeader header) {
        Optional<BlockNode> parent = chainComponents.tree().parentOf(header);
        if (parent.isPresent() && chainComponents.tree().find(header).isEmpty()) {
            chainComponents
                    .tree()
                    .add(header, parent.get(), chainComponents.rules().weight(header))
                    .moveTo(Status.APPLIED);
        }
    }

    private void restore(Snapshot snapshot) {
        Optional<BlockNode> node = chainComponents
                .tree()
                .find(snapshot.block())
                .filter(found -> found.header().height().equals(snapshot.height()))
                .filter(found ->
                        snapshot.history().equals(chainComponents.tree().historyUpTo(found)));
        node.flatMap(found -> new SnapshotStates(chainComponents.spec()).state(snapshot, found.header()))
                .ifPresent(state -> {
                    chainComponents.tree().keepInMemory(node.get());
                    node.get().keepState(state);
                });
    }

    private BlockNode heaviest(List<BlockHeader> headers) {
        FrozenNodes frozen = chainComponents.tree().frozen();
        BlockNode heaviest = frozen.at(frozen.height());
        if (!chainComponents.tree().descendsFromJustified(heaviest)) {
            heaviest = chainComponents.tree().justified().frozenAncestor();
        }
        for (BlockHeader header : headers) {
            Optional<BlockNode> node = chainComponents
                    .tree()
                    .find(header)
                    .filter(BlockNode::isApplied)
                    .filter(chainComponents.tree()::descendsFromJustified);
            if (node.isPresent() && node.get().isHeavierThan(heaviest)) {
                heaviest = node.get();
            }
        }
        return heaviest;
    }

    /**
     * Applies the blocks up to this one and makes it the head.
     *
     * @return false if a body is missing or does not match
     */
    private boolean replayTo(BlockNode target) {
        StateRebuild rebuild = new StateRebuild(target, chainComponents.tree().frozen());
        while (!rebuild.isDone()) {
            BlockNode node = rebuild.next();
            long before = transactions;
            Optional<LedgerState> state = stateAfter(node, rebuild.state());
            if (state.isEmpty() && node.isFrozen()) {
                throw new FrozenBlockLost(node.height());
            }
            if (state.isEmpty()) {
                markBodiesMissing(node);
                return false;
            }
            if (rebuild.frozenLeft() <= FROZEN_STATES) {
                keep(node, state.get(), (int) (transactions - before));
            }
            rebuild.reached(state.get());
        }
        chainComponents
                .applied()
                .moveTo(chainComponents.tree().find(target.header()).orElseThrow());
        return true;
    }

    private void keep(BlockNode node, LedgerState state, int transactionsOfBlock) {
        chainComponents.tree().keepInMemory(node);
        chainComponents.states().keep(node, state, transactionsOfBlock, node);
    }

    private Optional<LedgerState> stateAfter(BlockNode node, LedgerState before) {
        Optional<Block> body = chainComponents
                .bodies()
                .find(node.id(), node.height())
                .filter(block -> block.header().equals(node.header()))
                .filter(block -> Block.transactionRoot(block.transactions())
                        .equals(node.header().transactionRoot()));
        transactions += body.map(block -> block.transactions().size()).orElse(0);
        return body.map(block -> new ApplyBlock(chainComponents.transition(), before, block).run())
                .filter(BlockOutcome.StateReached.class::isInstance)
                .map(outcome -> ((BlockOutcome.StateReached) outcome).state());
    }

    private void markBodiesMissing(BlockNode lost) {
        Deque<BlockNode> open = new ArrayDeque<>(List.of(lost));
        while (!open.isEmpty()) {
            BlockNode node = open.pop();
            node.moveTo(Status.HEADER_ONLY);
            node.dropState();
            node.children().forEach(open::push);
        }
    }
}
