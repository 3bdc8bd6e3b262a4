package org.kindling.peer.core.chain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.Verdict.Waiting.Obstacle;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.body.Unverified;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.tree.BlockNode;
import org.kindling.peer.core.chain.tree.BlockTree;
import org.kindling.peer.core.chain.tree.ChainIndex;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.CommonRules;
import org.kindling.peer.core.consensus.MinerSignals;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.validation.KnownSignatures;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/**
 * The ledger of one peer: all known blocks, and the best chain among them.
 *
 * <p>Headers come first ({@link #offerHeader}). Bodies follow in any order ({@link #offerBody}); checking and applying
 * them are computations in the outbox, whose outcomes go to {@link #computed}. The best chain is the heaviest viable
 * branch whose blocks are all applied; of two equally heavy ones, the first to be applied.
 *
 * <p>After {@link #jumpTo} it begins at a snapshot. What it had before is then a chain of its own, the {@link
 * #history}, which grows up to the snapshot and is the one that is frozen and saved.
 */
public final class Chain {
    /** Maximum number of ancestors searched for a state that shows who may produce blocks on a branch. */
    private static final int LOOK_BACK_MAX = 1_024;

    private final Limits.Chain limits;
    private ChainComponents chainComponents;
    private BlockTree tree;
    private ChainIndex applied;
    private BodyHandler bodyHandler;
    private final KnownSignatures signatures;
    private final StateFileSchedule stateFileSchedule;
    private Checkpoints checkpoints;
    private Freezer freezer;
    private final StateNow stateNow;
    private @Nullable Chain history;

    /** Blocks that the best chain must contain. */
    private final List<VouchedBlock> required = new ArrayList<>();

    private boolean isContradicted;
    private boolean isProducerUnknown;

    /** Restores the chain from disk. Replays the blocks above the snapshot, which may take seconds. */
    public Chain(NetworkSpec spec, Limits limits, Archive archive, StoredState storedState) {
        this.limits = limits.chain();
        ChainRestore.Restored restored = ChainRestore.run(spec, limits.chain(), archive, storedState);
        this.chainComponents = restored.components();
        this.tree = chainComponents.tree();
        this.applied = chainComponents.applied();
        this.checkpoints = new Checkpoints(chainComponents);
        this.freezer = new Freezer(chainComponents, limits.chain());
        this.signatures = new KnownSignatures(limits.mempool().transactionsMax());
        this.bodyHandler = new BodyHandler(chainComponents, signatures, limits.chain());
        this.stateFileSchedule = new StateFileSchedule(
                limits.chain(),
                storedState
                        .snapshot()
                        .filter(snapshot -> applied.contains(
                                snapshot.block(), snapshot.height().value()))
                        .map(snapshot -> snapshot.height().value())
                        .orElse(0L),
                restored.transactions());
        this.stateNow = new StateNow(spec);
        storedState
                .base()
                .filter(base -> base.header().height().isAbove(height()))
                .flatMap(new SnapshotStates(spec)::verified)
                .ifPresent(base -> {
                    splitAt(base);
                    ChainRestore.above(chainComponents, storedState);
                });
    }

    /** Takes over all blocks of another chain. */
    private Chain(Chain other) {
        this.limits = other.limits;
        this.signatures = other.signatures;
        this.stateFileSchedule = other.stateFileSchedule;
        this.stateNow = other.stateNow;
        this.required.addAll(other.required);
        use(other.chainComponents, other.bodyHandler, other.freezer);
    }

    private void use(ChainComponents components, BodyHandler bodies, Freezer itsFreezer) {
        chainComponents = components;
        tree = components.tree();
        applied = components.applied();
        checkpoints = new Checkpoints(components);
        bodyHandler = bodies;
        freezer = itsFreezer;
    }

    // ------------------------------------------------------------------ trusted blocks and snapshots

    /** Refuses branches without this block, unless the chain is that long already. */
    public void require(VouchedBlock block) {
        if (block.height().isAbove(height())) {
            required.add(block);
        }
    }

    /** The lowest block that the best chain must contain and has not reached; until then nothing counts as final. */
    public Optional<VouchedBlock> lacking() {
        return required.stream()
                .filter(block -> block.height().isAbove(height()))
                .findFirst();
    }

    /** Whether a header was refused because of {@link #lacking}, and the right one is not known. */
    public boolean isContradicted() {
        return isContradicted
                && lacking().filter(block -> !hasHeader(block.block())).isPresent();
    }

    /** Whether all blocks from genesis to the head are here, the trusted ones included. */
    public boolean isComplete() {
        return history == null && (required.isEmpty() || lacking().isEmpty());
    }

    /** The chain from genesis towards the snapshot, while it has not reached it. */
    public Optional<Chain> history() {
        return Optional.ofNullable(history);
    }

    /** The height of the snapshot with which this chain begins; genesis if it has no {@link #history} apart. */
    public Height baseHeight() {
        return Height.of(chainComponents.baseHeight());
    }

    /** Continues from a final block far above the head; empty, without any change, if that is not far any more. */
    public Optional<ChainChange> jumpTo(VerifiedSnapshot base) {
        boolean isFar = base.height() > applied.tip().height() + limits.waitingBlocksMax();
        if (history != null
                || !isFar
                || tree.inMemory().at(base.height() + 1).stream().anyMatch(bodyHandler::hasBody)) {
            return Optional.empty();
        }
        PeerView.Head before = head();
        splitAt(base);
        return Optional.of(new ChainChange.TipMoved(before, head(), List.of(), List.of()));
    }

    private void splitAt(VerifiedSnapshot base) {
        VouchedBlock end =
                new VouchedBlock(base.header().height(), base.header().id());
        List.copyOf(tree.inMemory().at(base.height() + 1)).forEach(bodyHandler::forgetHeader);
        tree.inMemory().at(end.height().value()).stream()
                .filter(node -> !node.id().equals(end.block()))
                .toList()
                .forEach(bodyHandler::forgetHeader);
        required.add(end);
        history = new Chain(this);
        required.clear();
        ChainComponents components = chainComponents.above(base, limits);
        use(components, new BodyHandler(components, signatures, limits), history.freezer);
    }

    /**
     * Makes one chain of this one and its history, if that has reached the snapshot and no block is on its way in.
     *
     * @return whether it did
     */
    public boolean joinHistory() {
        Chain below = history;
        if (below == null
                || !applied.contains(below.headHeader().id(), chainComponents.baseHeight())
                || !bodyHandler.isIdle()) {
            return false;
        }
        chainComponents.moveOnto(below.chainComponents);
        use(below.chainComponents, below.bodyHandler, below.freezer);
        history = null;
        return true;
    }

    // ------------------------------------------------------------------ fork choice

    /** The head of the best chain. */
    public PeerView.Head head() {
        return applied.tip().head();
    }

    /** The height of the best chain. */
    public Height height() {
        return Height.of(applied.tip().height());
    }

    /** The head of the best chain in the form sent to other peers. */
    public ChainTip tip() {
        return tipOf(applied.tip());
    }

    /** The header of the head. */
    public BlockHeader headHeader() {
        return applied.tip().header();
    }

    /** The accounts after the head. */
    public StateTrie state() {
        return applied.tip().state().orElseThrow().accounts();
    }

    /** Called before each event is handled. */
    public void advanceTo(long nowMillis) {
        stateNow.advanceTo(nowMillis);
    }

    /** The accounts as the transactions of a block made now would find them. */
    public StateTrie stateNow() {
        return stateNow.on(headHeader(), state());
    }

    /** The headers of the best chain from the head on. */
    public Stream<BlockHeader> headersDownwards() {
        return downFrom(applied.tip());
    }

    private Stream<BlockHeader> downFrom(BlockNode top) {
        return Stream.iterate(
                        Optional.of(top),
                        Optional::isPresent,
                        node -> tree.parentOf(node.orElseThrow().header()))
                .map(node -> node.orElseThrow().header());
    }

    /** Whether the best chain contains proof that this validator broke the voting rules. */
    public boolean isGuilty(PublicKey validator) {
        return state().isGuilty(validator);
    }

    /** The whole state after the head. */
    public LedgerState ledgerState() {
        return applied.tip().state().orElseThrow();
    }

    /** Finality as the votes in the blocks of the best chain show it. */
    public BranchFinality votesInBlocks() {
        return applied.tip().state().orElseThrow().votes();
    }

    /** The history root that the header of the next block must contain. */
    public Hash historyRootForNext() {
        return tree.historyUpTo(applied.tip()).root();
    }

    /** The header at this height of the best chain. */
    public Optional<BlockHeader> headerAt(Height height) {
        return history != null && baseHeight().isAbove(height)
                ? history.headerAt(height)
                : applied.at(height.value()).map(BlockNode::header);
    }

    public boolean isOnBestChain(Hash id) {
        return tree.find(id).filter(applied::contains).isPresent() || history != null && history.isOnBestChain(id);
    }

    /**
     * Branches beside the best chain that end among its blocks in memory, heaviest first. Headers that continue the
     * best chain are no branch, and refused blocks do not compete.
     */
    public List<PeerView.Branch> branches(int most) {
        return tree.inMemory().all().stream()
                .filter(node ->
                        node.height() >= applied.first() && node.children().isEmpty())
                .filter(node -> !node.isRefused() && !applied.contains(node))
                .sorted(Comparator.comparing(BlockNode::work).reversed())
                .map(this::branch)
                .filter(branch -> branch.fork().value() < applied.tip().height())
                .limit(most)
                .toList();
    }

    private PeerView.Branch branch(BlockNode tip) {
        return new PeerView.Branch(
                tip.header().height(),
                tip.id(),
                applied.commonAncestorWith(tip).header().height(),
                tip.header().timeMillis(),
                tip.work(),
                tip.isApplied());
    }

    /** View of this chain by slots. */
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /**
     * Starts the fork choice from this justified checkpoint, whose block is applied.
     *
     * @param justified the latest slot that votes in blocks have justified; a branch whose votes are far behind it is
     *     not viable
     */
    public List<ChainChange> startForkChoiceAt(Checkpoint checkpoint, Slot justified) {
        chainComponents.startForkChoiceAt(checkpoint, justified);
        return counted(bodyHandler.moveToViableHead().stream().toList());
    }

    /**
     * Fetches the blocks of the newest side branch, however light, whose blocks are missing here.
     *
     * <p>Rationale: headers do not show which checkpoints the votes in a branch justify. While nothing becomes final,
     * validators on a lighter branch may be unable to leave it, and all peers need its blocks to see why.
     *
     * @param fromMillis time of the final checkpoint; the votes in older blocks cannot justify a later one
     */
    public void seekSideBranch(long fromMillis) {
        if (!tree.isFetchingWanted() && !isBehindBestHeader()) {
            tree.newestSideHeader(fromMillis).ifPresent(tree::seek);
        }
    }

    // ------------------------------------------------------------------ headers

    /**
     * Validates a header and adds it to the tree.
     *
     * <p>{@link Verdict.Waiting} means that a later offer may be accepted: the parent is unknown, the time of the block
     * is in the future, or the header is too far ahead of the applied blocks. Such a header is not remembered.
     */
    public Verdict offerHeader(BlockHeader header, long nowMillis) {
        Optional<BlockNode> known = tree.find(header);
        if (known.isPresent()) {
            return known.get().isRefused() ? new Verdict.Rejected(known.get().refusal()) : Verdict.ALREADY_KNOWN;
        }
        if (history != null && !header.height().isAbove(baseHeight())) {
            return new Verdict.Waiting(Obstacle.LIGHTER_BRANCH);
        }
        Optional<BlockNode> parent = tree.find(header.parent());
        if (parent.isEmpty()) {
            return new Verdict.Waiting(Obstacle.UNKNOWN_PARENT);
        }
        if (parent.get().isRefused()) {
            return new Verdict.Rejected(Fault.BLOCK_ON_REFUSED_PARENT);
        }
        Optional<Fault> common =
                CommonRules.fault(chainComponents.spec(), header, parent.get().header());
        if (common.isPresent()) {
            return new Verdict.Rejected(common.get());
        }
        isProducerUnknown = !mayProduce(header, parent.get());
        if (isProducerUnknown) {
            return new Verdict.Waiting(Obstacle.UNKNOWN_PRODUCER);
        }
        Optional<Fault> fault = headerFault(header, parent.get());
        if (fault.isPresent()) {
            return new Verdict.Rejected(fault.get());
        }
        if (required.stream()
                .anyMatch(block ->
                        block.height().equals(header.height()) && !block.block().equals(header.id()))) {
            isContradicted = true;
            return new Verdict.Rejected(Fault.BLOCK_NOT_VOUCHED);
        }
        if (header.timeMillis() > nowMillis + futureMillisMax()) {
            return new Verdict.Waiting(Obstacle.BLOCK_TIME_AHEAD);
        }
        if (header.height().value() > applied.tip().height() + limits.headersAheadMax()) {
            return new Verdict.Waiting(Obstacle.TOO_FAR_AHEAD);
        }
        tree.add(header, parent.get(), chainComponents.rules().weight(header));
        tree.prune(bodyHandler::hasBody, applied.tip().height());
        return Verdict.ACCEPTED;
    }

    /**
     * Whether a full message of headers on top of the heaviest branch would be accepted.
     *
     * <p>False while the producer of the last offered header is unknown but may have become a validator in blocks that
     * are not applied here yet.
     */
    public boolean hasRoomForHeaders() {
        boolean isProducerPending = isProducerUnknown && isBehindBestHeader();
        return !isProducerPending
                && tree.best().tip().height() + Message.HEADERS_MAX
                        <= applied.tip().height() + limits.headersAheadMax();
    }

    public boolean hasHeader(Hash id) {
        return tree.find(id).isPresent();
    }

    /** A known header on any branch, refused ones included. */
    public Optional<BlockHeader> header(Hash id) {
        return tree.find(id).map(BlockNode::header).or(() -> history().flatMap(below -> below.header(id)));
    }

    /** The state after a block, if it is in memory. */
    public Optional<LedgerState> stateAfter(Hash id) {
        return tree.find(id).flatMap(BlockNode::state);
    }

    /** The range over the ids of all ancestors of a known block above genesis and above a snapshot. */
    public Optional<MountainRange> historyBelow(BlockHeader header) {
        return tree.parentOf(header).map(tree::historyUpTo);
    }

    /**
     * The tip of the heaviest branch of headers without a refused block, with or without bodies. A lighter branch takes
     * its place while the blocks that validators have voted for are fetched.
     */
    public ChainTip bestHeader() {
        return tipOf(tree.best().tip());
    }

    /** Whether the heaviest branch of headers lacks the block of the best chain at this height. */
    public boolean bestHeadersLeaveBelow(long height) {
        return applied.commonHeight(tree.best()) < height;
    }

    /** Whether the best chain is a proper prefix of the heaviest branch of headers. */
    public boolean isPrefixOfBestHeaders() {
        return isBehindBestHeader() && tree.best().contains(applied.tip());
    }

    /** Fetches the blocks up to this one, however light its branch, if its header is known and not refused. */
    public void seek(Hash id) {
        tree.find(id).ifPresent(tree::seek);
    }

    /** Takes {@link #seek} back. */
    public void endSeek(Hash id) {
        tree.find(id).ifPresent(tree::endSeek);
    }

    /** Whether another branch is exactly as heavy as the best chain, so that only a further block decides. */
    public boolean isTied() {
        return tree.hasRival(applied.tip());
    }

    /** Whether a branch of headers is heavier than the best chain. */
    public boolean isBehindBestHeader() {
        return tree.best().tip().isHeavierThan(applied.tip());
    }

    /** Whether the second block is the first one or a descendant of it. */
    public boolean isSameBranch(Hash below, Hash above) {
        return checkpoints.isAncestor(below, above);
    }

    /** The branch that ends with this block, if its header is known. */
    public Optional<ChainTip> tipAt(Hash id) {
        return tree.find(id).map(Chain::tipOf);
    }

    /**
     * Block locator of the heaviest branch of headers, newest first: the last ten ids, then ids at doubling distances,
     * genesis last.
     */
    public List<Hash> locator() {
        List<Hash> locator = new ArrayList<>();
        long step = 1;
        for (long height = tree.best().tip().height(); height > chainComponents.baseHeight(); height -= step) {
            tree.best().at(height).ifPresent(node -> locator.add(node.id()));
            if (locator.size() >= 10) {
                step *= 2;
            }
        }
        if (history != null) {
            applied.idAt(chainComponents.baseHeight()).ifPresent(locator::add);
        }
        locator.add(tree.genesis().id());
        return locator;
    }

    /** Headers of the best chain after the first block of the locator that is on it, or after genesis; lowest first. */
    public List<BlockHeader> headersAfter(List<Hash> locator, int most) {
        long from = locator.stream()
                .flatMap(id -> tree.find(id).filter(applied::contains).stream())
                .findFirst()
                .map(BlockNode::height)
                .orElse(0L);
        List<BlockHeader> headers = new ArrayList<>();
        Optional<BlockNode> next = applied.at(from + 1);
        while (next.isPresent() && headers.size() < most) {
            headers.add(next.get().header());
            next = applied.at(next.get().height() + 1);
        }
        return headers;
    }

    // ------------------------------------------------------------------ bodies

    /** Whether the block is applied, on any branch. */
    public boolean hasBlock(Hash id) {
        return tree.find(id).filter(BlockNode::isApplied).isPresent();
    }

    /** Whether the body is here: applied, being checked, or waiting for its parent. */
    public boolean hasBody(Hash id) {
        return tree.find(id).filter(bodyHandler::hasBody).isPresent();
    }

    /** An applied block, on any branch. */
    public Optional<Block> block(Hash id) {
        return tree.find(id)
                .filter(BlockNode::isApplied)
                .flatMap(node -> chainComponents.bodies().find(id))
                .or(() -> history().flatMap(below -> below.block(id)));
    }

    /** As {@link #block}, for another peer. */
    public Optional<Block> blockToSend(Hash id) {
        return tree.find(id)
                .filter(BlockNode::isApplied)
                .flatMap(node -> chainComponents.bodies().findToSend(id))
                .or(() -> history().flatMap(below -> below.blockToSend(id)));
    }

    /**
     * Accepts the body of an applied block once more if it is damaged on disk.
     *
     * @return whether it is damaged; the caller then requests it
     */
    public boolean acceptAgain(Hash id) {
        return bodyHandler.acceptAgain(id);
    }

    /** Whether {@link #offerBody} takes the place of a damaged block, whose header may be unreadable, too. */
    public boolean isAcceptedAgain(Hash id) {
        return bodyHandler.isAcceptedAgain(id);
    }

    /**
     * Whether the body is worth fetching: it is on the way to the heaviest headers, or on a branch no lighter than the
     * best chain.
     *
     * <p>Rationale: a block deep beside the chain costs next to nothing to make, while checking and storing it costs
     * this peer (Bitcoin Core's rule for unrequested blocks).
     */
    public boolean wantsBody(Hash id) {
        return tree.find(id).filter(bodyHandler::wants).isPresent();
    }

    /** Ids of the bodies to fetch on the way to the best header, lowest first, limited to the available memory. */
    public List<Hash> missingBodies(int most) {
        return bodyHandler.missing(most);
    }

    /**
     * Removes the header of a block that no peer can deliver, and all its descendants.
     *
     * @return false if there is nothing to remove
     */
    public boolean forgetHeader(Hash block) {
        return tree.find(block).filter(bodyHandler::forgetHeader).isPresent();
    }

    /**
     * Starts the check of a body whose header was accepted before. {@link Verdict#ACCEPTED} means only that the check
     * has started.
     */
    public Verdict offerBody(Block block, Outbox outbox) {
        return offerBody(block, Unverified.allOf(block), outbox);
    }

    /**
     * As {@link #offerBody(Block, Outbox)}, if this peer has checked the signatures of some parts before.
     */
    public Verdict offerBody(Block block, Unverified others, Outbox outbox) {
        return bodyHandler.offer(block, others, outbox);
    }

    /**
     * Remembers the state after a block that is being made here, so that it is not computed again when the block is
     * offered.
     *
     * @param fields of its header; the seal may change
     */
    public void making(BlockHeader.Fields fields, LedgerState after) {
        bodyHandler.making(new MadeState(fields, after));
    }

    /** Remembers this signature as valid, so that it is not checked again when a block includes the transaction. */
    public void remember(VerifiedTransaction transaction) {
        signatures.add(transaction);
    }

    /** Processes the outcome of a computation and puts the next computations into the outbox. */
    public List<ChainChange> computed(BlockOutcome outcome, Outbox outbox) {
        return counted(bodyHandler.computed(outcome, outbox));
    }

    private List<ChainChange> counted(List<ChainChange> changes) {
        for (ChainChange change : changes) {
            if (change instanceof ChainChange.TipMoved moved && history == null) {
                stateFileSchedule.moved(moved);
            }
        }
        return changes;
    }

    /** Marks an applied block as written to disk; from now on it is read from the archive. */
    public void persisted(Hash id) {
        chainComponents.bodies().written(id);
        history().ifPresent(below -> below.persisted(id));
    }

    /** Forgets signatures that only a deep reorganisation needs again. */
    public void tidy() {
        signatures.tidy();
    }

    /**
     * The next snapshot to write, if enough blocks or transactions were applied since the last one. Each snapshot is
     * returned once.
     */
    public Optional<Snapshot> stateFileDue() {
        return history != null
                ? history.stateFileDue()
                : stateFileSchedule.due(applied).map(this::snapshot);
    }

    /** The snapshot to write when the peer stops, if there is much to apply since the last one. */
    public Optional<Snapshot> stateFileDueAtStop() {
        return history != null
                ? history.stateFileDueAtStop()
                : stateFileSchedule.dueAtStop(applied).map(this::snapshot);
    }

    /** Moves old blocks out of memory. */
    public Freezer freezer() {
        return freezer;
    }

    private Snapshot snapshot(BlockNode node) {
        return new SnapshotStates(chainComponents.spec())
                .snapshot(node.header(), node.state().orElseThrow(), tree.historyUpTo(node));
    }

    /**
     * The expensive checks of a header. Rationale: they run only for headers whose producer may make blocks, so that
     * only such producers can cause this work.
     */
    private Optional<Fault> headerFault(BlockHeader header, BlockNode parent) {
        Optional<Fault> fault = parent.state()
                .flatMap(before -> chainComponents.rules().turnFault(header, before.votes()))
                .or(() -> chainComponents.rules().fault(header, parent.header()))
                .or(() -> MinerSignals.fault(chainComponents.spec(), header, parent.header(), downFrom(parent)));
        if (fault.isPresent()) {
            return fault;
        }
        boolean isHistory = header.historyRoot().equals(tree.historyUpTo(parent).root());
        return isHistory ? Optional.empty() : Optional.of(Fault.BLOCK_HISTORY_ROOT);
    }

    /**
     * Checks the right to produce against the head and, if it fails, against the nearest ancestor whose state is in
     * memory. Rationale: a validator without a stake on the best chain may have one on the branch of this block.
     */
    private boolean mayProduce(BlockHeader header, BlockNode parent) {
        if (chainComponents.rules().mayProduce(header, votesInBlocks())) {
            return true;
        }
        if (parent.isApplied() && parent.state().isEmpty() && mayHaveBeenValidator(header)) {
            // Its turn is checked when the block is applied, for which the state of the parent is computed again.
            return true;
        }
        BlockNode ancestor = parent;
        for (int back = 0; ancestor.state().isEmpty() && back < LOOK_BACK_MAX; back++) {
            ancestor = ancestor.parentOrFail();
        }
        return ancestor.state()
                .filter(before -> chainComponents.rules().mayProduce(header, before.votes()))
                .isPresent();
    }

    /** Whether the producer is a present or former member, or a validator that operators may have excluded. */
    private boolean mayHaveBeenValidator(BlockHeader header) {
        return header.seal() instanceof Seal.Signed seal
                && (state().member(seal.validator()).isKnown()
                        || !state().bonded(Bond.founding(seal.validator())).isZero());
    }

    /** Maximum distance of a block's time ahead of the local clock, in milliseconds. */
    public long futureMillisMax() {
        return chainComponents.rules().futureMillisMax(limits);
    }

    private static ChainTip tipOf(BlockNode node) {
        return new ChainTip(node.header().height(), node.id(), node.work());
    }

    @Override
    public String toString() {
        return "chain up to " + applied.tip() + ", headers up to " + tree.best().tip();
    }
}
