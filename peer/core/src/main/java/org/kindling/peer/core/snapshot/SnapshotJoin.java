package org.kindling.peer.core.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.HistoryStatus;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.core.block.BlockImporter;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.chain.VerifiedSnapshot;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.SnapshotStep;

/**
 * Lets a peer that is far behind start from the state of a final block. The ordinary sync runs meanwhile, so a network
 * that has no snapshot to offer loses no time.
 *
 * <p>A validator takes none. Rationale: what it signs must rest on blocks that it has on its own disk.
 */
public final class SnapshotJoin {

    private static final long ASK_AGAIN_MILLIS = 20_000;

    /** A link whose offer led to nothing may be the only one that has that state, and withhold it. */
    private static final long DISTRUST_MILLIS = 120_000;

    private static final int FORGERS_MAX = 256;

    private final PeerSetup setup;
    private final Chain chain;
    private final Finality finality;
    private final Sessions sessions;
    private final BlockImporter importer;
    private final Backfill backfill;
    private final Outbox out;
    private final Map<LinkId, Ask> asks = new TreeMap<>();

    /** Rationale: a penalty does not end the links of a peer that has few, so a forger could take every turn. */
    private final Map<NodeId, Boolean> forgers = new BoundedMap<>(FORGERS_MAX);

    private @Nullable SnapshotDownload download;
    private @Nullable LinkId offeredBy;
    private boolean isContradictionReported;

    /** @param anchor empty once it is answered */
    private record Ask(Optional<Hash> anchor, long againMillis) {}

    public SnapshotJoin(
            PeerSetup setup,
            Chain chain,
            Finality finality,
            Sessions sessions,
            BlockImporter importer,
            Backfill backfill,
            Outbox out) {
        this.setup = setup;
        this.chain = chain;
        this.finality = finality;
        this.sessions = sessions;
        this.importer = importer;
        this.backfill = backfill;
        this.out = out;
    }

    /** Continues from the snapshot of an earlier run, unless the chain has all blocks below it. */
    public void resume(FetchedSnapshot base, long nowMillis) {
        if (chain.history().isPresent()) {
            backfill.resume(base.checkpoint(), nowMillis);
            if (base.slot().isAfter(finality.lastFinal().slot())) {
                importer.apply(finality.jumpedTo(base.checkpoint()), nowMillis);
            }
        }
    }

    public void wake(long nowMillis) {
        if (chain.isContradicted() && !isContradictionReported) {
            isContradictionReported = true;
            VouchedBlock vouched = chain.lacking().orElseThrow();
            out.report(new SnapshotFact.CapsuleContradicted(vouched.height(), vouched.block()));
        }
        if (download != null) {
            proceed(download, nowMillis);
        }
        if (download == null && setup.spec().voting().isOn() && chain.history().isEmpty()) {
            ask(nowMillis);
        }
    }

    private void ask(long nowMillis) {
        for (Session session : sessions.established()) {
            Ask earlier = asks.get(session.link());
            if (isFar(session.tip().height())
                    && (earlier == null || nowMillis >= earlier.againMillis())
                    && hasSnapshots(session)
                    && !isValidator()) {
                asks.keySet().removeIf(link -> sessions.find(link).isEmpty());
                Hash anchor = anchor();
                asks.put(session.link(), new Ask(Optional.of(anchor), nowMillis + ASK_AGAIN_MILLIS));
                out.send(session.link(), new Message.Snapshot(new SnapshotStep.GetOffer(anchor)));
            }
        }
    }

    private boolean isFar(Height height) {
        return height.value() >= chain.height().value() + setup.limits().sync().snapshotBehindBlocks();
    }

    private boolean hasSnapshots(Session session) {
        return Feature.SNAPSHOTS.isIn(Math.min(setup.rulesVersionMax(), KnownVersion.of(session.agent())))
                && !forgers.containsKey(session.node());
    }

    private boolean isValidator() {
        return !setup.validator().publicKey().equals(setup.key().publicKey())
                || chain.votesInBlocks().mayVote(setup.key().publicKey());
    }

    /** The latest block that this peer trusts. A final one that it lacks is from before a restart. */
    private Hash anchor() {
        Hash last = finality.lastFinal().block();
        return chain.lacking()
                .filter(vouched -> chain.hasBlock(last))
                .map(VouchedBlock::block)
                .orElse(last);
    }

    /** @return the fault of the link, if any; a request is ignored */
    public Optional<Fault> received(LinkId from, SnapshotStep step, long nowMillis) {
        if (step instanceof SnapshotStep.Offer offer) {
            return offered(from, offer, nowMillis);
        }
        if (step instanceof SnapshotStep.Chunk chunk && download != null) {
            if (!download.received(from, chunk)) {
                return forged(from);
            }
            sessions.wasUseful(from, nowMillis);
        }
        return Optional.empty();
    }

    private Optional<Fault> offered(LinkId from, SnapshotStep.Offer offer, long nowMillis) {
        Ask ask = asks.get(from);
        if (ask == null || ask.anchor().isEmpty()) {
            return Optional.of(Fault.UNASKED);
        }
        boolean isNeeded = download == null
                && chain.history().isEmpty()
                && isFar(offer.base().height())
                && offer.base().version() <= setup.rulesVersionMax()
                && chain.lacking()
                        .filter(vouched -> vouched.height().isAbove(offer.base().height()))
                        .isEmpty();
        // A link that only came second is asked again as soon as the download fails.
        asks.put(from, new Ask(Optional.empty(), download == null ? ask.againMillis() : nowMillis));
        if (!isNeeded) {
            return Optional.empty();
        }
        download = SnapshotDownload.of(setup.spec(), ask.anchor().get(), offer).orElse(null);
        if (download == null) {
            return forged(from);
        }
        offeredBy = from;
        out.report(new SnapshotFact.Fetching(offer.base().height()));
        return Optional.empty();
    }

    private Optional<Fault> forged(LinkId from) {
        sessions.find(from).ifPresent(session -> forgers.put(session.node(), true));
        return Optional.of(Fault.SNAPSHOT_FORGED);
    }

    public void notFound(LinkId from, List<Hash> ids, long nowMillis) {
        if (download != null) {
            download.notFound(from, ids, nowMillis);
        }
    }

    private void proceed(SnapshotDownload running, long nowMillis) {
        Optional<VerifiedSnapshot> base = running.base();
        if (base.isPresent()) {
            download = null;
            chain.jumpTo(base.get()).ifPresent(jump -> start(base.get(), running.checkpoint(), jump, nowMillis));
            return;
        }
        List<LinkId> links = sessions.established().stream()
                .filter(this::hasSnapshots)
                .map(Session::link)
                .toList();
        if (!running.wake(links, nowMillis, out)) {
            download = null;
            asks.computeIfPresent(
                    Objects.requireNonNull(offeredBy),
                    (link, ask) -> new Ask(Optional.empty(), nowMillis + DISTRUST_MILLIS));
        }
    }

    private void start(VerifiedSnapshot base, Checkpoint checkpoint, ChainChange jump, long nowMillis) {
        out.report(new SnapshotFact.Taken(
                base.header().height(), base.state().accounts().accounts()));
        backfill.start(base.stored(setup.spec(), checkpoint.slot()), nowMillis);
        List<ChainChange> changes = new ArrayList<>(List.of(jump));
        changes.addAll(finality.jumpedTo(checkpoint));
        importer.apply(changes, nowMillis);
    }

    public long nextDeadlineMillis(long nowMillis) {
        return download == null ? Long.MAX_VALUE : download.nextDeadlineMillis(nowMillis);
    }

    public HistoryStatus status() {
        return new HistoryStatus(
                chain.history().orElse(chain).height(),
                chain.baseHeight(),
                download == null ? OptionalDouble.empty() : OptionalDouble.of(download.progress()),
                chain.lacking(),
                chain.isContradicted());
    }
}
