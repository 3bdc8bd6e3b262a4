package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.NoResult;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Snapshot;
import org.kindling.peer.boundary.StoredEntry;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.BlockOutcome;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.chain.Unverified;
import org.kindling.peer.core.consensus.stake.ProposerSlot;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.peer.core.gossip.CompactBlocks.Assembly;
import org.kindling.peer.core.gossip.CompactBlocks.Offer;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.validation.CheckVotes.VotesChecked;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/**
 * Processes blocks from the first header to the chain, the disk and the mesh: header, body, state, fork choice.
 *
 * <p>Foreign blocks are relayed as soon as they are checked. Own blocks enter the chain only when they are on disk,
 * because Hello, locators and responses report what the chain contains (INV-001).
 */
final class BlockHandler {
    private static final int SOURCES_MAX = 1_024;
    /** Time between two requests for blocks that are damaged on disk. */
    private static final long DAMAGED_MILLIS = 1_000;
    /** Time after a new block in which other peers on this machine may still be busy with it. */
    private static final long TIDY_AFTER_MILLIS = 250;

    private final PeerComponents components;
    private final LinkLifecycle linkLifecycle;
    private final VoteHandler votes;
    /** The link that sent the body being checked; only that link is penalised for it. */
    private final Map<Hash, LinkId> sources = new BoundedMap<>(SOURCES_MAX);

    /** Own blocks that are being written or checked, with their parents. */
    private final Map<Hash, Hash> ownBlocks = new LinkedHashMap<>();

    private long tidyMillis = Long.MAX_VALUE;
    private long damagedRequestedMillis;

    BlockHandler(PeerComponents components, LinkLifecycle linkLifecycle, VoteHandler votes) {
        this.components = components;
        this.linkLifecycle = linkLifecycle;
        this.votes = votes;
    }

    // ------------------------------------------------------------------ headers

    /** @return the fault of the link, if any */
    Optional<Fault> heard(LinkId from, Message.Headers message, long nowMillis) {
        Optional<Hash> last = Optional.empty();
        boolean isParentUnknown = false;
        for (BlockHeader header : message.headers()) {
            if (last.isPresent() && !header.parent().equals(last.get())) {
                return Optional.of(Fault.HEADERS_DISCONNECTED);
            }
            Verdict verdict = components.chain.offerHeader(header, nowMillis);
            if (verdict.refusal().isPresent()) {
                return verdict.refusal();
            }
            if (verdict instanceof Verdict.Waiting) {
                isParentUnknown = !components.chain.hasHeader(header.parent());
                break;
            }
            last = Optional.of(header.id());
            components.gossip.noteBlock(from, header.id());
        }
        last.ifPresent(id -> noteTip(from, id));
        components.sync.heardHeaders(from, message.headers().size(), last, nowMillis, components.out);
        if (isParentUnknown) {
            components.sync.unknownParent(from, nowMillis, components.out);
        }
        return Optional.empty();
    }

    private void noteTip(LinkId from, Hash block) {
        components.chain.tipAt(block).ifPresent(tip -> noteTip(from, tip));
    }

    private void noteTip(LinkId from, ChainTip tip) {
        components.sync.claimed(from, tip);
        components.sessions.find(from).ifPresent(session -> session.heardTip(tip));
    }

    // ------------------------------------------------------------------ bodies

    /** @return the fault of the link, if any */
    Optional<Fault> heard(LinkId from, Message.CompactBlock compact, long nowMillis) {
        BlockHeader header = compact.header();
        components.gossip.noteBlock(from, header.id());
        Optional<Fault> fault = offerHeader(from, header, nowMillis);
        if (fault.isPresent()) {
            return fault;
        }
        Offer offer = new Offer(from, compact);
        if (!isWanted(header.id())) {
            components.compactBlocks.setAside(offer);
        } else if (!components.compactBlocks.isCovered(header.id(), from)) {
            assemble(offer, nowMillis);
        }
        return Optional.empty();
    }

    private void assemble(Offer offer, long nowMillis) {
        Assembly assembly = components.compactBlocks.heard(
                offer.link(), offer.compact(), components.mempool::findShort, nowMillis, components.out);
        assembled(offer.link(), offer.compact().header().id(), assembly);
    }

    Optional<Fault> heard(LinkId from, Message.BlockTransactions answer) {
        Optional<Assembly> assembly = components.compactBlocks.heard(from, answer);
        assembly.ifPresent(known -> assembled(from, answer.block(), known));
        return Optional.empty();
    }

    /** Otherwise the missing transactions or the full block are requested in the same step. */
    private void assembled(LinkId from, Hash id, Assembly assembly) {
        if (assembly instanceof Assembly.Complete complete && isWanted(id)) {
            offerBody(from, complete.block(), complete.requested());
        }
    }

    /** @return the fault of the link, if any */
    Optional<Fault> heard(LinkId from, Message.FullBlock message, long nowMillis) {
        Block block = message.block();
        components.gossip.noteBlock(from, block.id());
        if (components.chain.isAcceptedAgain(block.id())) {
            components.sync.heardBlock(block.id());
            offerBody(from, block, block.transactions());
            return Optional.empty();
        }
        Optional<Fault> fault = offerHeader(from, block.header(), nowMillis);
        components.sync.heardBlock(block.id());
        components.compactBlocks.forget(block.id());
        if (fault.isEmpty() && isWanted(block.id())) {
            offerBody(from, block, block.transactions());
        }
        return fault;
    }

    private Optional<Fault> offerHeader(LinkId from, BlockHeader header, long nowMillis) {
        Verdict verdict = components.chain.offerHeader(header, nowMillis);
        if (verdict instanceof Verdict.Waiting && !components.chain.hasHeader(header.parent())) {
            components.sync.unknownParent(from, nowMillis, components.out);
        }
        if (components.chain.hasHeader(header.id())) {
            noteTip(from, header.id());
        }
        return verdict.refusal();
    }

    private boolean isWanted(Hash block) {
        return components.chain.wantsBody(block) && !components.isStorageBroken;
    }

    /** @param received those of its transactions that were not waiting in the mempool */
    private void offerBody(LinkId from, Block block, List<Transaction> received) {
        if (components
                .chain
                .offerBody(block, new Unverified(received, votes.uncounted(block)), components.out)
                .isAccepted()) {
            sources.put(block.id(), from);
        }
    }

    // ------------------------------------------------------------------ results

    void checked(BlockOutcome outcome, long nowMillis) {
        if (outcome instanceof BlockOutcome.BodyPassed passed && isNew(passed.block(), nowMillis)) {
            components.compactBlocks.remember(passed.block());
            if (sources.containsKey(passed.block().id())) {
                components.gossip.decline(passed.block(), components.out);
            }
        }
        apply(components.chain.computed(outcome, components.out), nowMillis);
    }

    /**
     * Handles a new block of this peer: it is persisted before any part of it is visible, then checked like a foreign
     * block, then published.
     */
    void produced(Block block) {
        components.out.report(new Fact.BlockProduced(
                block.height(), block.id(), block.transactions().size()));
        ownBlocks.put(block.id(), block.header().parent());
        Token token = components.out.persist(List.of(new StoredEntry.CheckedBlock(block)));
        components.pendingOperations.expect(token, new PendingOperation.LogOwnBlock(block));
    }

    /** Whether an own block is about to follow the head. */
    boolean isImportingOwn() {
        return ownBlocks.containsValue(components.chain.head().block());
    }

    void logged(PendingOperation.LogOwnBlock operation, long nowMillis) {
        Block block = operation.block();
        Verdict header = components.chain.offerHeader(block.header(), nowMillis);
        Verdict body = components.chain.offerBody(
                block, new Unverified(block.transactions(), votes.uncounted(block)), components.out);
        Optional<Fault> fault = header.refusal().or(body::refusal);
        Check.invariant(fault.isEmpty(), "own block %s was refused: %s", block, fault);
        if (!body.isAccepted()) {
            ownBlocks.remove(block.id());
        }
    }

    /** Distributes changes of the chain to all components, including those that follow from the votes in new blocks. */
    void apply(List<ChainChange> changes, long nowMillis) {
        ChangeHandler handler = new ChangeHandler(nowMillis);
        changes.forEach(change -> change.fold(handler));
        handler.applied.forEach(block -> persistAndRelay(block, nowMillis));
        handler.applied.forEach(block -> apply(votes.applied(block), nowMillis));
    }

    /** @return the fault of the link, if any */
    Optional<Fault> checked(PendingOperation.CheckVotes operation, VotesChecked outcome, long nowMillis) {
        List<ChainChange> changes = new ArrayList<>();
        Optional<Fault> fault = votes.checked(operation, outcome, changes);
        apply(changes, nowMillis);
        return fault;
    }

    /**
     * Handles changes in order and collects applied blocks, which are relayed last, when all other changes are handled.
     */
    private final class ChangeHandler implements ChainChange.Cases<NoResult> {
        private final List<Block> applied = new ArrayList<>();
        private final long nowMillis;

        ChangeHandler(long nowMillis) {
            this.nowMillis = nowMillis;
        }

        @Override
        public NoResult bodyRefused(ChainChange.BodyRefused change) {
            refused(change, nowMillis);
            return NoResult.DONE;
        }

        @Override
        public NoResult applied(ChainChange.Applied change) {
            applied.add(change.block());
            return NoResult.DONE;
        }

        @Override
        public NoResult tipMoved(ChainChange.TipMoved change) {
            BlockHandler.this.tipMoved(change, nowMillis);
            return NoResult.DONE;
        }
    }

    private void refused(ChainChange.BodyRefused change, long nowMillis) {
        LinkId from = sources.remove(change.block());
        Check.invariant(
                !ownBlocks.containsKey(change.block()), "own block %s was refused: %s", change.block(), change.fault());
        if (from != null) {
            Optional<Session> session = components.sessions.find(from);
            session.ifPresent(known ->
                    components.out.report(new Fact.BlockRefused(change.block(), change.fault(), known.node())));
            linkLifecycle.penalise(from, change.fault(), nowMillis);
        }
    }

    private void persistAndRelay(Block block, long nowMillis) {
        Optional.ofNullable(sources.remove(block.id()))
                .ifPresent(from -> components.sessions.wasUseful(from, nowMillis));
        if (ownBlocks.remove(block.id()) != null) {
            components.chain.persisted(block.id());
            components.gossip.publish(block, components.out);
            return;
        }
        Token token = components.out.persist(List.of(new StoredEntry.CheckedBlock(block)));
        components.pendingOperations.expect(token, new PendingOperation.LogBlock(block.id()));
        if (isNew(block, nowMillis)) {
            components.gossip.relay(block, components.out);
        }
    }

    /**
     * Whether other peers may lack this block; false for blocks fetched while syncing. Rationale: headers alone do not
     * count as syncing, or a link that withholds bodies could stop the relay of other blocks.
     */
    private boolean isNew(Block block, long nowMillis) {
        boolean isAtTip =
                components.chain.bestHeader().height().value() <= block.height().value() + 1;
        return isAtTip || !components.sync.isCatchingUp(nowMillis);
    }

    private void tipMoved(ChainChange.TipMoved moved, long nowMillis) {
        int restored = components.mempool.chainMoved(
                moved.adopted(),
                moved.abandoned(),
                components.chain.state(),
                components.chain.head().height().next());
        List<Hash> included = components.own.tipMoved(moved.adopted(), moved.abandoned(), components.chain);
        if (moved.adopted().stream().noneMatch(block -> ownBlocks.containsKey(block.id()))) {
            components.submissionRate.included(included, nowMillis);
        }
        if (!moved.abandoned().isEmpty()) {
            components.out.report(new Fact.BranchAbandoned(
                    Height.of(moved.abandoned().get(0).height().value() - 1),
                    moved.abandoned().size(),
                    restored));
            announceAgain(moved.abandoned());
        }
        moved.adopted().stream().filter(block -> isNew(block, nowMillis)).forEach(components.gossip::markIncluded);
        PeerView.Head head = moved.to();
        int transactions = moved.adopted().stream()
                .reduce((lower, higher) -> higher)
                .map(newest -> newest.transactions().size())
                .orElse(0);
        Optional<NodeId> from = Optional.ofNullable(sources.get(head.block()))
                .flatMap(components.sessions::find)
                .map(Session::node);
        components.out.report(new Fact.TipChanged(
                head.height(), head.block(), transactions, ownBlocks.containsKey(head.block()), from));
        tidyMillis = Math.min(tidyMillis, nowMillis + TIDY_AFTER_MILLIS);
        components.sync.tipMoved(nowMillis);
        linkLifecycle.tipMoved(nowMillis);
        moved.adopted().forEach(block -> {
            components.slotLoad.applied(block.header(), components.producer.isRunning(), nowMillis);
            if (isOfFirstProposer(block)) {
                components.congestion.applied(
                        new CongestionControl.Arrival(
                                nowMillis - block.header().timeMillis(),
                                block.sizeBytes(),
                                ownBlocks.containsKey(block.id())),
                        new CongestionControl.Backlog(components.mempool.bytes(), components.mempool.readyBytes()),
                        nowMillis);
            }
        });
        components.chain.snapshotDue().ifPresent(this::save);
        freezeOldBlocks();
    }

    private void save(Snapshot snapshot) {
        components.pendingOperations.expect(
                components.out.persist(List.of(components.own.settlement.entry(snapshot, components))),
                new PendingOperation.Housekeeping());
    }

    /** Saves the state, so that the next start has little to compute. */
    void leave() {
        if (!components.isStorageBroken) {
            components.chain.snapshotDueAtStop().ifPresent(this::save);
        }
    }

    private boolean isOfFirstProposer(Block block) {
        return block.header().seal() instanceof Seal.Signed
                && ProposerSlot.at(components.setup.spec(), block.header().timeMillis())
                                .rank()
                        == 0;
    }

    private void freezeOldBlocks() {
        if (components.isStorageBroken) {
            return;
        }
        components
                .chain
                .freezer()
                .next()
                .ifPresent(page -> components.pendingOperations.expect(
                        components.out.persist(List.of(new StoredEntry.OldBlocks(page))),
                        new PendingOperation.Freeze(page)));
    }

    void logged(PendingOperation.Freeze operation) {
        components.chain.freezer().written(operation.page());
        freezeOldBlocks();
    }

    private void announceAgain(List<Block> abandoned) {
        List<Hash> waitingAgain = new ArrayList<>();
        for (Block block : abandoned) {
            for (Transaction transaction : block.transactions()) {
                if (components.mempool.contains(transaction.id())) {
                    waitingAgain.add(transaction.id());
                } else {
                    components.gossip.forgetRemoved(transaction.id());
                }
            }
        }
        components.gossip.forgetAllBut(components.mempool::contains);
        components.gossip.announceAgain(waitingAgain, components.out);
    }

    void logged(PendingOperation.LogBlock operation) {
        components.chain.persisted(operation.block());
    }

    // ------------------------------------------------------------------ timers

    void wake(long nowMillis) {
        if (nowMillis >= tidyMillis) {
            components.chain.tidy();
            tidyMillis = Long.MAX_VALUE;
        }
        for (LinkId link : components.compactBlocks.takeExpired(nowMillis)) {
            linkLifecycle.penalise(link, Fault.BROKEN_PROMISE, nowMillis);
        }
        components.sync.wake(nowMillis, components.out);
        components.chain.snapshotDue().ifPresent(this::save);
        freezeOldBlocks();
    }

    /** Requests all missing blocks that are not on their way; called after every step. */
    void requestMissing(long nowMillis) {
        if (!components.isStorageBroken) {
            CompactBlocks compact = components.compactBlocks;
            for (Hash block : components.sync.requestBlocks(compact::hasCompactForm, nowMillis, components.out)) {
                compact.takeSetAside(block).ifPresent(offer -> assemble(offer, nowMillis));
            }
            requestDamaged(nowMillis);
        }
    }

    /** Requests a block that is damaged on disk from any link. */
    private void requestDamaged(long nowMillis) {
        List<Hash> damaged = components.setup.archive().damaged();
        if (damaged.isEmpty() || nowMillis < damagedRequestedMillis + DAMAGED_MILLIS) {
            return;
        }
        damagedRequestedMillis = nowMillis;
        List<Session> links = components.sessions.settled();
        RandomGenerator random = components.setup.random();
        Hash block = damaged.get(random.nextInt(damaged.size()));
        if (!links.isEmpty() && components.chain.acceptAgain(block)) {
            LinkId any = links.get(random.nextInt(links.size())).link();
            components.out.send(any, new Message.GetBlocks(List.of(block)));
        }
    }
}
