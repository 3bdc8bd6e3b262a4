package org.kindling.peer.core.snapshot;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.block.HeaderHandler;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.link.LinkLifecycle;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/**
 * Fetches and checks the blocks below a snapshot, as a peer without one would, and then makes one chain of both parts.
 * Headers and blocks up to the height of the snapshot belong here.
 */
public final class Backfill {
    private static final long REPORT_MILLIS = 10_000;
    private static final long QUIET_MILLIS = 5_000;
    private static final int SOURCES_MAX = 1_024;

    /** More than any chain has, so that every link is asked until it has sent all its headers. */
    private static final BigInteger ANY_WORK = BigInteger.ONE.shiftLeft(255);

    private final PeerSetup setup;
    private final Chain chain;
    private final Sync mainSync;
    private final Gossip gossip;
    private final Sessions sessions;
    private final LinkLifecycle links;
    private final PendingOperations operations;
    private final Outbox out;
    private @Nullable Run run;

    /** The state between the jump and the end. */
    private final class Run {
        private final Chain history = chain.history().orElseThrow();
        private final Checkpoint base;
        private final Sync sync;
        private final HeaderHandler headers;
        private final Set<LinkId> asked = new TreeSet<>();
        private final Map<Hash, LinkId> sources = new BoundedMap<>(SOURCES_MAX);
        private long reportMillis;
        /**
         * Whether the header of the snapshot has arrived. Rationale: the search for an unknown id reads the files of
         * all frozen blocks, which must not happen in every step.
         */
        private boolean isBaseKnown;

        Run(Checkpoint base, long nowMillis) {
            this.base = base;
            this.sync = new Sync(setup.limits().sync(), history, setup.random(), QUIET_MILLIS, nowMillis);
            this.headers = new HeaderHandler(history, sync, gossip, sessions, out);
            this.reportMillis = nowMillis + REPORT_MILLIS;
            this.isBaseKnown = history.hasHeader(base.block());
        }

        boolean isComplete() {
            return isBaseKnown && history.hasBlock(base.block());
        }
    }

    public Backfill(
            PeerSetup setup,
            Chain chain,
            Sync mainSync,
            Gossip gossip,
            Sessions sessions,
            LinkLifecycle links,
            PendingOperations operations,
            Outbox out) {
        this.setup = setup;
        this.chain = chain;
        this.mainSync = mainSync;
        this.gossip = gossip;
        this.sessions = sessions;
        this.links = links;
        this.operations = operations;
        this.out = out;
    }

    /** Continues below the snapshot of an earlier run. */
    void resume(Checkpoint base, long nowMillis) {
        run = new Run(base, nowMillis);
    }

    /** Stores the snapshot. The requests of the main sync were for the history, so it begins anew. */
    void start(FetchedSnapshot base, long nowMillis) {
        operations.expect(out.persist(List.of(new StoredEntry.Fetched(base))), new PendingOperation.Housekeeping());
        run = new Run(base.checkpoint(), nowMillis);
        for (Session session : sessions.established()) {
            mainSync.lost(session.link());
            mainSync.established(session.link(), session.tip(), nowMillis, out);
        }
    }

    /** Whether this header is one of the history. */
    public boolean takes(BlockHeader header) {
        return run != null && !header.height().isAbove(chain.baseHeight());
    }

    /** Handles headers of which it {@link #takes} the first. @return the fault of the link, if any */
    public Optional<Fault> received(LinkId from, Message.Headers message, long nowMillis) {
        List<BlockHeader> below = message.headers().stream().filter(this::takes).toList();
        Run running = Objects.requireNonNull(run);
        Optional<Fault> fault = running.headers.received(from, new Message.Headers(below), nowMillis);
        running.isBaseKnown = running.history.hasHeader(running.base.block());
        return fault;
    }

    /** Handles a block that it {@link #takes}; one without a known header was not requested. */
    public void received(LinkId from, Block block) {
        Run running = Objects.requireNonNull(run);
        running.sync.onBlock(block.id());
        if (running.history.offerBody(block, out).isAccepted()) {
            running.sources.put(block.id(), from);
        }
    }

    public void notFound(LinkId from, List<Hash> ids, long nowMillis) {
        if (run != null) {
            run.sync.onNotFound(from, ids, nowMillis);
        }
    }

    /** An outcome of the other part changes nothing. */
    public void checked(BlockOutcome outcome, long nowMillis) {
        Run running = run;
        if (running == null) {
            return;
        }
        for (ChainChange change : running.history.computed(outcome, out)) {
            if (change instanceof ChainChange.Applied applied) {
                Block block = applied.block();
                running.sources.remove(block.id());
                operations.expect(
                        out.persist(List.of(new StoredEntry.CheckedBlock(block))),
                        new PendingOperation.LogBlock(block.id()));
            } else if (change instanceof ChainChange.BodyRefused refused) {
                Optional.ofNullable(running.sources.remove(refused.block()))
                        .ifPresent(from -> links.penalise(from, refused.fault(), nowMillis));
            } else {
                running.sync.tipMoved(nowMillis);
            }
        }
    }

    public void wake(long nowMillis) {
        Run running = run;
        if (running == null) {
            return;
        }
        Height base = chain.baseHeight();
        if (running.isBaseKnown) {
            running.history.seek(running.base.block());
        }
        if (running.isComplete()) {
            running.history.startForkChoiceAt(running.base, Slot.GENESIS);
            if (chain.joinHistory()) {
                run = null;
                out.report(new SnapshotFact.HistoryComplete(base));
            }
            return;
        }
        followLinks(running, new ChainTip(base, running.base.block(), ANY_WORK), nowMillis);
        running.sync.wake(nowMillis, out);
        running.sync.requestBlocks(block -> false, nowMillis, out);
        if (nowMillis >= running.reportMillis) {
            running.reportMillis = nowMillis + REPORT_MILLIS;
            out.report(new SnapshotFact.HistoryGrows(running.history.height(), base));
        }
    }

    private void followLinks(Run running, ChainTip end, long nowMillis) {
        for (LinkId link : List.copyOf(running.asked)) {
            if (sessions.find(link).isEmpty()) {
                running.asked.remove(link);
                running.sync.lost(link);
            }
        }
        for (Session session : sessions.established()) {
            if (!end.height().isAbove(session.tip().height()) && running.asked.add(session.link())) {
                running.sync.established(session.link(), end, nowMillis, out);
            }
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return run == null || run.isComplete() ? Long.MAX_VALUE : run.sync.nextDeadlineMillis(nowMillis);
    }
}
