package org.kindling.peer.core.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.Verdict.Waiting.Obstacle;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.body.ApplyBlock;
import org.kindling.peer.core.chain.body.BlockBodies;
import org.kindling.peer.core.chain.body.BlockMemoryUse;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.body.CheckBody;
import org.kindling.peer.core.chain.body.PendingBodies;
import org.kindling.peer.core.chain.body.PendingBodies.Stage;
import org.kindling.peer.core.chain.body.Unverified;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockNode.Status;
import org.kindling.peer.core.chain.tree.BlockTree;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.peer.core.validation.KnownSignatures;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/**
 * Takes bodies from arrival into the chain: checks them in parallel, applies each after its parent.
 *
 * <p>A block on any branch is applied as soon as the state of its parent is in memory. A state that was dropped is
 * computed again only on the way to the heaviest headers. Rationale: a light old branch must not cause work here, while
 * headers heavier than the best chain cost more work to make than they cause.
 */
final class BodyHandler {
    /** Blocks below the best header whose signatures are remembered. */
    private static final int REMEMBERED_BLOCKS = 64;

    private final BlockTree tree;
    private final ChainIndex applied;
    private final BlockBodies bodies;
    private final StateCache states;
    private final LedgerTransition transition;
    private final KnownSignatures signatures;
    private final int waitingMax;
    private final long bytesMax;
    private final PendingBodies pending = new PendingBodies();
    /** Applied blocks that are damaged on disk, and whose bodies are accepted again. */
    private final Set<Hash> damaged;

    /** Memory for a body that was not received yet. */
    private long expectedBytes = BlockMemoryUse.EXPECTED_BYTES;

    private @Nullable StateRebuild stateRebuild;
    private @Nullable MadeState made;

    BodyHandler(ChainComponents chainComponents, KnownSignatures signatures, Limits.Chain limits) {
        this.tree = chainComponents.tree();
        this.applied = chainComponents.applied();
        this.bodies = chainComponents.bodies();
        this.states = chainComponents.states();
        this.transition = chainComponents.transition();
        this.signatures = signatures;
        this.waitingMax = limits.waitingBlocksMax();
        this.damaged = BoundedMap.set(waitingMax);
        this.bytesMax = limits.bodyBytesMax();
    }

    /** As {@link Chain#acceptAgain}. */
    boolean acceptAgain(Hash id) {
        if (pending.contains(id)
                || !tree.frozen().isApplied(id)
                || bodies.find(id).isPresent()) {
            return false;
        }
        damaged.add(id);
        return true;
    }

    /** Whether no body is being checked, applied or written. */
    boolean isIdle() {
        return !pending.isAnyInWork() && bodies.unwritten() == 0 && stateRebuild == null;
    }

    boolean isAcceptedAgain(Hash id) {
        return damaged.contains(id);
    }

    Verdict offer(Block block, Unverified others, Outbox outbox) {
        if (damaged.remove(block.id())) {
            return check(block, others, outbox);
        }
        Optional<BlockNode> found = tree.find(block.id());
        if (found.isEmpty()) {
            return new Verdict.Waiting(Obstacle.UNKNOWN_HEADER);
        }
        BlockNode node = found.get();
        if (node.isRefused()) {
            return new Verdict.Rejected(node.refusal());
        }
        if (hasBody(node) && !isLost(node)) {
            return Verdict.ALREADY_KNOWN;
        }
        if (!wants(node)) {
            return new Verdict.Waiting(Obstacle.LIGHTER_BRANCH);
        }
        if (!hasRoomFor(node, BlockMemoryUse.bytes(block))) {
            expectedBytes = Math.max(expectedBytes, BlockMemoryUse.bytes(block));
            return new Verdict.Waiting(Obstacle.TOO_MANY_BLOCKS);
        }
        return check(block, others, outbox);
    }

    private Verdict check(Block block, Unverified others, Outbox outbox) {
        pending.put(block, Stage.CHECKING);
        outbox.compute(new CheckBody(block, new Unverified(signatures.unknown(others.transactions()), others.votes())));
        return Verdict.ACCEPTED;
    }

    boolean hasBody(BlockNode node) {
        return node.isApplied() || pending.contains(node.id());
    }

    /** Whether the body is worth checking: the best chain needs it, or may need it. */
    boolean wants(BlockNode node) {
        if (node.isRefused() || isLost(node)) {
            return isLost(node);
        }
        return !hasBody(node) && (tree.best().contains(node) || !applied.tip().isHeavierThan(node));
    }

    /**
     * Ids of the next bodies to fetch, most urgent first, limited to the window for which there is memory. The next
     * block to apply always fits, and no other one may be fetched only to be dropped again.
     */
    List<Hash> missing(int mostAsked) {
        List<Hash> missing = new ArrayList<>();
        if (stateRebuild != null && stateRebuild.lacksBody()) {
            stateRebuild.nextId().filter(id -> !pending.contains(id)).ifPresent(missing::add);
        }
        boolean isNeeded = tree.isFetchingWanted() || tree.best().tip().isHeavierThan(applied.tip());
        if (!isNeeded || isDiskBehind()) {
            return missing;
        }
        long first = firstUnappliedHeight();
        long roomFor = (bytesMax - heldBytes()) / expectedBytes;
        long last = Math.min(
                roomFor < 1 ? first : first + waitingMax - 1, tree.best().tip().height());
        long most = Math.min(mostAsked, Math.max(1, roomFor));
        for (long height = first; height <= last && missing.size() < most; height++) {
            tree.best().at(height).filter(node -> !hasBody(node)).ifPresent(node -> missing.add(node.id()));
        }
        return missing;
    }

    /**
     * Removes the header of a block that no peer can deliver, and all its descendants.
     *
     * @return false if the body is here or the block is refused
     */
    boolean forgetHeader(BlockNode node) {
        if (hasBody(node) || node.isRefused()) {
            return false;
        }
        tree.forget(node).forEach(removed -> pending.remove(removed.id()));
        return true;
    }

    List<ChainChange> computed(BlockOutcome outcome, Outbox outbox) {
        OutcomeHandler handler = new OutcomeHandler(outbox, new ArrayList<>());
        outcome.fold(handler);
        resumeBestBranch(outbox);
        return handler.changes();
    }

    /**
     * Goes on with a body that has waited since before its branch became the best one. Rationale: it is not fetched
     * again, and no blocks are frozen while the best branch of headers is beside the best chain.
     */
    private void resumeBestBranch(Outbox outbox) {
        if (pending.size() > 0) {
            tree.best().at(firstUnappliedHeight()).ifPresent(node -> applyOrRebuild(node, outbox));
        }
    }

    /** The lowest height on the heaviest branch of headers whose block is not applied. */
    private long firstUnappliedHeight() {
        long low = Math.max(applied.commonHeight(tree.best()), tree.best().first()) + 1;
        long high = tree.best().tip().height() + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (tree.best().at(middle).filter(BlockNode::isApplied).isPresent()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean isLost(BlockNode node) {
        return stateRebuild != null
                && stateRebuild.lacksBody()
                && stateRebuild.isAt(node.id())
                && !pending.contains(node.id());
    }

    /**
     * Includes applied blocks that are not on disk yet, so that a slow disk slows down the intake of bodies instead of
     * filling the memory.
     */
    private long heldBytes() {
        return pending.bytes() + bodies.unwrittenBytes();
    }

    private boolean isDiskBehind() {
        return bodies.unwritten() >= waitingMax || bodies.unwrittenBytes() >= bytesMax;
    }

    /**
     * Bodies on the best branch of headers have a window of their own. All others share a quarter of the memory, where
     * a new body replaces the oldest one.
     */
    private boolean hasRoomFor(BlockNode node, long bytes) {
        if (isLost(node)) {
            return true;
        }
        if (isDiskBehind()) {
            return false;
        }
        return tree.best().contains(node) ? hasRoomOnBestBranch(node, bytes) : hasRoomOnSideBranch(bytes);
    }

    /** The next block to apply always fits. Rationale: only applying it frees memory again. */
    private boolean hasRoomOnBestBranch(BlockNode node, long bytes) {
        long first = firstUnappliedHeight();
        while (heldBytes() + bytes > bytesMax && dropOldestSideBody()) {
            // each call frees some memory
        }
        return node.height() == first || node.height() < first + waitingMax && heldBytes() + bytes <= bytesMax;
    }

    private boolean hasRoomOnSideBranch(long bytes) {
        if (pending.size() < waitingMax && pending.bytes() + bytes <= bytesMax / 4 && heldBytes() + bytes <= bytesMax) {
            return true;
        }
        List<Hash> sideBodies =
                pending.ids().stream().filter(this::isOnSideBranch).toList();
        long held = bytes;
        for (Hash body : sideBodies) {
            held += pending.find(body).map(BlockMemoryUse::bytes).orElse(0L);
        }
        boolean isFull = sideBodies.size() >= waitingMax || held > bytesMax / 4 || heldBytes() + bytes > bytesMax;
        return !isFull || dropOldestSideBody();
    }

    private boolean dropOldestSideBody() {
        Optional<Hash> oldest = pending.ids().stream()
                .filter(id -> pending.isAt(id, Stage.WAITING) && isOnSideBranch(id))
                .findFirst();
        oldest.ifPresent(this::dropBody);
        return oldest.isPresent();
    }

    private boolean isOnSideBranch(Hash id) {
        return tree.find(id).filter(tree.best()::contains).isEmpty();
    }

    private void dropBody(Hash id) {
        pending.remove(id);
        tree.find(id).ifPresent(node -> node.moveTo(Status.HEADER_ONLY));
    }

    private void applyAbove(BlockNode parent, Outbox outbox) {
        for (BlockNode child : parent.children()) {
            applyOrRebuild(child, outbox);
        }
    }

    private void applyOrRebuild(BlockNode node, Outbox outbox) {
        if (!pending.isAt(node.id(), Stage.WAITING)) {
            return;
        }
        BlockNode parent = node.parentOrFail();
        if (parent.isApplied() && parent.state().isPresent()) {
            Block block = pending.find(node.id()).orElseThrow();
            pending.put(block, Stage.APPLYING);
            outbox.compute(new ApplyBlock(transition, parent.state().get(), block, madeState(block)));
        } else if (stateRebuild == null || isForgotten(stateRebuild)) {
            rebuildBelow(node, outbox);
        }
    }

    /** As {@link Chain#making}. */
    void making(MadeState state) {
        made = state;
    }

    private Optional<LedgerState> madeState(Block block) {
        return Optional.ofNullable(made)
                .filter(state -> state.isOf(block.header()))
                .map(MadeState::state);
    }

    private void rebuildBelow(BlockNode node, Outbox outbox) {
        BlockNode below = node;
        while (pending.isAt(below.id(), Stage.WAITING)) {
            below = below.parentOrFail();
        }
        if (below.isApplied() && below.state().isEmpty() && leadsToHeaviest(node)) {
            stateRebuild = new StateRebuild(below, tree.frozen());
            continueRebuild(stateRebuild, outbox);
        }
    }

    private boolean leadsToHeaviest(BlockNode node) {
        return tree.best().contains(node)
                && (tree.isFetchingWanted() || tree.best().tip().isHeavierThan(applied.tip()));
    }

    /** Whether the target has left the tree since the rebuild began, because its branch was too far behind. */
    private boolean isForgotten(StateRebuild rebuild) {
        return tree.find(rebuild.target().header()).isEmpty();
    }

    private void continueRebuild(StateRebuild rebuild, Outbox outbox) {
        if (isForgotten(rebuild)) {
            endRebuild(outbox);
        } else if (rebuild.isDone()) {
            tree.keepInMemory(rebuild.target());
            states.keep(rebuild.target(), rebuild.state(), /* transactions= */ 0, applied.tip());
            endRebuild(outbox);
        } else {
            Optional<Block> body = rebuild.nextId().flatMap(id -> bodies.find(id, rebuild.nextHeight()));
            rebuild.setLacksBody(body.isEmpty());
            body.ifPresent(block -> outbox.compute(new ApplyBlock(transition, rebuild.state(), block)));
        }
    }

    private void endRebuild(Outbox outbox) {
        stateRebuild = null;
        for (Hash id : pending.ids()) {
            tree.find(id).ifPresent(node -> applyOrRebuild(node, outbox));
        }
    }

    /**
     * Moves the head to the heaviest viable branch whose state is in memory, if a newly justified checkpoint has made
     * the current head unviable.
     */
    Optional<ChainChange> moveToViableHead() {
        if (tree.isViable(applied.tip())) {
            return Optional.empty();
        }
        return tree.viableWithState().stream()
                .reduce((heaviest, node) -> node.isHeavierThan(heaviest) ? node : heaviest)
                .map(this::moveHeadTo);
    }

    private Optional<ChainChange> moveHeadIfBetter(BlockNode node) {
        boolean isBetter = node.isHeavierThan(applied.tip()) || !tree.isViable(applied.tip());
        return isBetter && tree.isViable(node) ? Optional.of(moveHeadTo(node)) : moveToViableHead();
    }

    private ChainChange moveHeadTo(BlockNode node) {
        BlockNode before = applied.tip();
        long ancestor = applied.commonAncestorWith(node).height();
        List<Block> abandoned = blocksAbove(ancestor);
        applied.moveTo(node);
        PeerView.Head head = node.head();
        return new ChainChange.TipMoved(before.head(), head, abandoned, blocksAbove(ancestor));
    }

    private List<Block> blocksAbove(long height) {
        return LongStream.rangeClosed(height + 1, applied.tip().height())
                .mapToObj(above -> applied.idAt(above).flatMap(id -> bodies.find(id, above)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Processes one outcome. Outcomes of blocks that were dropped in the meantime are ignored. */
    private final class OutcomeHandler implements BlockOutcome.Cases<List<ChainChange>> {
        private final Outbox outbox;
        private final List<ChainChange> changes;

        OutcomeHandler(Outbox outbox, List<ChainChange> changes) {
            this.outbox = outbox;
            this.changes = changes;
        }

        List<ChainChange> changes() {
            return changes;
        }

        @Override
        public List<ChainChange> bodyPassed(BlockOutcome.BodyPassed outcome) {
            Block block = outcome.block();
            Optional<BlockNode> node = tree.find(block.id());
            boolean isApplied =
                    node.map(BlockNode::isApplied).orElseGet(() -> tree.frozen().isApplied(block.id()));
            if (node.isEmpty() && !isApplied || !pending.isAt(block.id(), Stage.CHECKING)) {
                pending.remove(block.id());
                return changes;
            }
            if (isNearBestHeader(block)) {
                signatures.addChecked(block.transactions());
            }
            if (isApplied) {
                bodyRecovered(block);
            } else {
                node.get().moveTo(Status.BODY_CHECKED);
                pending.put(block, Stage.WAITING);
                applyOrRebuild(node.get(), outbox);
            }
            return changes;
        }

        /**
         * Rationale: signatures are checked again after a reorganisation, which is rarely deep; to remember those of
         * all old blocks slows down a peer that catches up.
         */
        private boolean isNearBestHeader(Block block) {
            return block.height().value() + REMEMBERED_BLOCKS
                    > tree.best().tip().height();
        }

        /**
         * Handles an applied block whose body the archive had lost: it is reported as applied again, so that it is
         * written again.
         */
        private void bodyRecovered(Block block) {
            pending.remove(block.id());
            bodies.add(block);
            changes.add(new ChainChange.Applied(block));
            if (stateRebuild != null && stateRebuild.isAt(block.id())) {
                continueRebuild(stateRebuild, outbox);
            }
        }

        @Override
        public List<ChainChange> bodyFailed(BlockOutcome.BodyFailed outcome) {
            if (pending.isAt(outcome.block(), Stage.CHECKING)) {
                refuse(outcome.block(), outcome.fault(), outcome.isPermanent());
            }
            return changes;
        }

        @Override
        public List<ChainChange> stateReached(BlockOutcome.StateReached outcome) {
            if (pending.isAt(outcome.block(), Stage.APPLYING)) {
                tree.find(outcome.block())
                        .ifPresentOrElse(node -> applied(node, outcome), () -> pending.remove(outcome.block()));
            } else if (stateRebuild != null && stateRebuild.isAt(outcome.block())) {
                stateRebuild.reached(outcome.state());
                continueRebuild(stateRebuild, outbox);
            }
            return changes;
        }

        private void applied(BlockNode node, BlockOutcome.StateReached outcome) {
            Block block = pending.find(outcome.block()).orElseThrow();
            pending.remove(block.id());
            node.moveTo(Status.APPLIED);
            tree.endSeek(node);
            bodies.add(block);
            changes.add(new ChainChange.Applied(block));
            states.keep(node, outcome.state(), block.transactions().size(), BodyHandler.this.applied.tip());
            moveHeadIfBetter(node).ifPresent(changes::add);
            applyAbove(node, outbox);
        }

        @Override
        public List<ChainChange> stateMissed(BlockOutcome.StateMissed outcome) {
            if (pending.isAt(outcome.block(), Stage.APPLYING)) {
                boolean isOnlyBody = pending.find(outcome.block()).orElseThrow().transactions().stream()
                        .noneMatch(transaction -> transaction.body().hasSpareSigners());
                if (!isOnlyBody) {
                    // A further signer can exchange a signature on the way, under a valid header.
                    dropBody(outcome.block());
                }
                refuse(outcome.block(), outcome.fault(), isOnlyBody);
            } else if (stateRebuild != null && stateRebuild.isAt(outcome.block())) {
                stateRebuild.setLacksBody(true);
            }
            return changes;
        }

        private void refuse(Hash id, Fault fault, boolean isPermanent) {
            pending.remove(id);
            if (isPermanent) {
                tree.find(id)
                        .ifPresent(node -> tree.refuse(node, fault).forEach(refused -> pending.remove(refused.id())));
            }
            changes.add(new ChainChange.BodyRefused(id, fault));
        }
    }
}
