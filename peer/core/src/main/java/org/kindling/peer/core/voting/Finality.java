package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VoteBook;
import org.kindling.peer.core.consensus.finality.VoteResult;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.CertificateCodec;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

/**
 * Decisions of the validators, and their effect on the fork choice.
 *
 * <p>Votes <em>in blocks</em> justify checkpoints, which determine the branch to follow and the source of the next
 * vote. Votes <em>received as messages</em> form certificates, which make a checkpoint final as soon as they are
 * complete and move the source of the next vote ahead by one checkpoint. Rationale: every peer can fetch blocks and
 * keeps the latest certificate, so no outage can destroy a proof that validators need to continue
 * (docs/protocol/theory.md, "Why finality recovers").
 *
 * <p>A final checkpoint is never reverted. Two contradicting ones are reported as a conflict and not resolved.
 * Rationale: users have relied on both.
 */
public final class Finality {
    /** Checkpoints without finality that count as an outage. */
    private static final int STALLED_CHECKPOINTS = 8;
    /** Checkpoints without finality after which blocks of lighter branches are fetched too. */
    private static final int OVERDUE_CHECKPOINTS = 3;

    private final NetworkSpec spec;
    private final Chain chain;
    private final PersistedFinality persisted;
    private final VoteBook book;
    private final FutureVotes future;
    private final VotingRules rules;

    /** The latest checkpoint justified by blocks, on any branch that contains the final one. */
    private Checkpoint justified;
    /** The latest checkpoint with a certificate, in blocks or not. */
    private Checkpoint certified;

    private Checkpoint lastFinal;
    /** The latest certificate that makes a checkpoint final; null while everything final is known from blocks alone. */
    private @Nullable Certificate certificate;

    private @Nullable Checkpoint conflict;
    private Height agreedHeight = Height.GENESIS;
    private boolean isConflictLocated;
    private boolean isStalled;
    private boolean isStallReported;
    private @Nullable Slot reportStallAfter;
    private Slot lastRivalSearch = Slot.GENESIS;
    /** Proofs of guilt by validator, possibly not in any block yet. */
    private final Map<PublicKey, TwoVotes> guilt = new TreeMap<>();

    public Finality(NetworkSpec spec, Chain chain, StoredState storedState, PendingOperations pendingOperations) {
        Optional<LastFinal> saved = storedState.lastFinal();
        this.spec = spec;
        this.chain = chain;
        this.rules = VotingRules.of(spec);
        BranchFinality known = chain.votesInBlocks();
        this.persisted = new PersistedFinality(chain, saved, pendingOperations);
        this.lastFinal = persisted.last().orLater(known.finalised());
        this.justified = known.justified();
        this.certified = lastFinal.orLater(justified);
        this.book = new VoteBook(rules, lastFinal.slot());
        this.future = new FutureVotes(rules, lastFinal.slot());
        Optional<Certificate> proof = saved.flatMap(LastFinal::proof);
        Optional<Certificate> stored = proof.filter(votes -> rules.makesFinal(votes.content()));
        Slot proven = stored.map(votes -> votes.content().source().slot()).orElse(Slot.GENESIS);
        this.certificate = lastFinal.slot().isAfter(proven)
                ? CertificateInBlocks.of(lastFinal, chain, rules)
                        .or(() -> stored)
                        .orElse(null)
                : stored.orElse(null);
        Optional.ofNullable(certificate).ifPresent(persisted::restored);
        proof.ifPresent(book::learn);
        storedState.certificates().stream()
                .filter(old -> old.content().target().slot().isAfter(justified.slot()))
                .forEach(book::learn);
        if (spec.voting().isOn()) {
            updateForkChoice();
        }
    }

    /**
     * Makes the fork choice require the final checkpoint and the latest one justified by blocks or by the latest
     * certificate.
     */
    private List<ChainChange> updateForkChoice() {
        Checkpoint inBlocks = lastFinal.orLater(justified);
        Checkpoint latest = certificate()
                .map(proof -> proof.content().target())
                .filter(target -> chain.checkpoints().isOn(target, lastFinal))
                .map(inBlocks::orLater)
                .orElse(inBlocks);
        return chain.startForkChoiceAt(latest, justified.slot());
    }

    /**
     * Source of the next vote: the checkpoint justified by the blocks up to the head, or the next one if the latest
     * certificate leads there.
     *
     * <p>Rationale: a certificate over one interval proves that its source is final. Every peer keeps and sends it, and
     * it always fits into the next block.
     */
    Checkpoint source() {
        Checkpoint inBlocks = chain.votesInBlocks().justified();
        return certificate()
                .map(Certificate::content)
                .filter(proven -> proven.source().equals(inBlocks))
                .map(Vote.Content::target)
                .orElse(inBlocks);
    }

    /** Entries to persist before a vote from this source: the certificate that justifies it, unless blocks do. */
    List<StoredEntry> entriesFor(Checkpoint source) {
        return certificate()
                .filter(proof -> proof.content().target().equals(source))
                .map(persisted::proof)
                .orElse(List.of());
    }

    public VoteBook book() {
        return book;
    }

    FutureVotes future() {
        return future;
    }

    /** The part of this state that has been reported to users. */
    public PersistedFinality persisted() {
        return persisted;
    }

    public Checkpoint lastFinal() {
        return lastFinal;
    }

    /** The latest proof of finality, counted here or received. */
    public Optional<Certificate> certificate() {
        return Optional.ofNullable(certificate);
    }

    /** The same for users, who must not rely on what a restart would forget. */
    public Optional<Certificate> reportedCertificate() {
        return certificate().flatMap(persisted::reportable);
    }

    public PeerView.Finality view() {
        return new PeerView.Finality(
                spec.voting().isOn(),
                persisted.last(),
                heightOf(persisted.last()),
                certified,
                heightOf(certified),
                isStalled,
                conflict != null,
                conflict == null ? heightOf(persisted.last()) : agreedHeight);
    }

    private Height heightOf(Checkpoint checkpoint) {
        return chain.header(checkpoint.block()).map(BlockHeader::height).orElse(Height.GENESIS);
    }

    /**
     * Counts a correctly signed vote for an applied block.
     *
     * @return whether it was new and counts
     */
    boolean addVote(Vote vote, Outbox out, List<ChainChange> changes) {
        Optional<BranchFinality> votes =
                chain.checkpoints().votesAt(vote.target().block());
        if (votes.isEmpty() || !chain.checkpoints().areOfOneBranch(vote.content())) {
            return false;
        }
        if (!(book.add(vote, votes.get().voters()) instanceof VoteResult.Taken taken)) {
            return false;
        }
        taken.guilt().forEach(proof -> recordGuilt(proof, out));
        taken.complete().ifPresent(complete -> changes.addAll(adopt(complete, out)));
        return true;
    }

    /**
     * Checks a correctly signed vote, for any block, for proof of guilt together with counted votes. Rationale: a
     * validator that votes on both sides of a partition does so for blocks that the other side never applies.
     *
     * @return whether this is the first proof against its validator
     */
    boolean checkForGuilt(Vote vote, Outbox out) {
        List<TwoVotes> proofs = book.guiltWith(vote);
        boolean isFirst = !proofs.isEmpty() && !guilt.containsKey(vote.validator());
        proofs.forEach(proof -> recordGuilt(proof, out));
        return isFirst;
    }

    private void recordGuilt(TwoVotes proof, Outbox out) {
        if (guilt.putIfAbsent(proof.validator(), proof) == null) {
            out.report(new VotingFact.Guilty(
                    proof.validator(),
                    proof.first().target().slot(),
                    proof.second().target().slot()));
        }
    }

    /** Proofs of guilt that a block on the head may contain. */
    public List<TwoVotes> guilt() {
        return guilt.values().stream()
                .filter(proof -> !chain.isGuilty(proof.validator()))
                .limit(BlockVotes.GUILT_MAX)
                .toList();
    }

    /** Adds a certificate from another peer for an applied block; its signatures have been checked. */
    List<ChainChange> addCertificate(Certificate received, Outbox out) {
        boolean isOfItsElectorate = chain.checkpoints()
                .votesAt(received.content().target().block())
                .filter(votes -> votes.voters().equals(received.electorate()))
                .isPresent();
        return isOfItsElectorate && chain.checkpoints().areOfOneBranch(received.content())
                ? book.learn(received).map(complete -> adopt(complete, out)).orElse(List.of())
                : List.of();
    }

    /** The chain begins at the block of this checkpoint now, which a certificate has made final. */
    public List<ChainChange> jumpedTo(Checkpoint base) {
        lastFinal = lastFinal.orLater(base);
        justified = chain.votesInBlocks().justified();
        certified = lastFinal;
        certificate = null;
        return updateForkChoice();
    }

    /** Adopts what the votes in the blocks up to this one justify and finalise. */
    List<ChainChange> applied(Hash block, Outbox out) {
        Optional<BranchFinality> votes = chain.checkpoints().votesAt(block);
        if (votes.isEmpty() || !spec.voting().isOn() || chain.lacking().isPresent()) {
            return List.of();
        }
        finalise(votes.get().finalised(), out);
        book.justifiedInBlocks(chain.votesInBlocks().justified().slot());
        Checkpoint next = votes.get().justified();
        if (!next.slot().isAfter(justified.slot()) || !chain.checkpoints().isOn(next, lastFinal)) {
            return List.of();
        }
        justified = next;
        certify(next, out);
        return updateForkChoice();
    }

    private List<ChainChange> adopt(Certificate complete, Outbox out) {
        if (chain.lacking().isPresent()) {
            return List.of();
        }
        Vote.Content content = complete.content();
        certify(content.target(), out);
        if (rules.makesFinal(content)) {
            finalise(content.source(), out);
            boolean isLater = certificate == null
                    || content.target()
                            .slot()
                            .isAfter(certificate.content().target().slot());
            certificate = isLater && chain.checkpoints().isOn(content.target(), lastFinal) ? complete : certificate;
        }
        return updateForkChoice();
    }

    private void certify(Checkpoint next, Outbox out) {
        if (next.slot().isAfter(certified.slot()) && chain.checkpoints().isOn(next, lastFinal)) {
            certified = next;
            out.report(new VotingFact.Justified(next.slot(), heightOf(next), next.block()));
        }
    }

    private void finalise(Checkpoint next, Outbox out) {
        if (isContradictedBy(next)) {
            reportConflict(next, out);
            return;
        }
        boolean isLater = next.slot().isAfter(lastFinal.slot());
        lastFinal = lastFinal.orLater(next);
        // After a leak or an exclusion, another branch may have justified a later checkpoint.
        if (isLater && isLaterOnOtherBranch(justified)) {
            justified = lastFinal;
        }
        if (isLater && isLaterOnOtherBranch(certified)) {
            certified = lastFinal;
        }
    }

    private boolean isLaterOnOtherBranch(Checkpoint checkpoint) {
        return !lastFinal.slot().isAfter(checkpoint.slot()) && isContradictedBy(checkpoint);
    }

    /**
     * Whether this checkpoint and the local final one can never be on one branch; false while the later of their blocks
     * is unknown.
     */
    boolean isContradictedBy(Checkpoint theirs) {
        boolean isLater = theirs.slot().isAfter(lastFinal.slot());
        Checkpoint later = isLater ? theirs : lastFinal;
        return chain.hasHeader(later.block()) && !chain.checkpoints().isOn(later, isLater ? lastFinal : theirs);
    }

    /** Whether this header is known, later than the final checkpoint, and not on its branch. */
    public boolean isOffFinalBranch(BlockHeader header) {
        Checkpoint theirs = new Checkpoint(spec.slotAt(header.timeMillis()), header.id());
        return certificate != null && theirs.slot().isAfter(lastFinal.slot()) && isContradictedBy(theirs);
    }

    /**
     * Reports the first contradicting final checkpoint.
     *
     * @return whether it is the first
     */
    boolean reportConflict(Checkpoint theirs, Outbox out) {
        return reportConflict(theirs, theirs.block(), out);
    }

    /** @param ancestor the block of that checkpoint, or the highest known one below it */
    boolean reportConflict(Checkpoint theirs, Hash ancestor, Outbox out) {
        boolean isFirst = conflict == null;
        if (!isConflictLocated) {
            conflict = theirs;
            isConflictLocated = chain.hasHeader(ancestor);
            agreedHeight = chain.checkpoints().sharedHeight(ancestor);
        }
        if (isFirst) {
            out.report(new VotingFact.Conflict(lastFinal, theirs));
        }
        return isFirst;
    }

    /** The checkpoint that is final elsewhere, and contradicts the local one. */
    Optional<Checkpoint> conflict() {
        return Optional.ofNullable(conflict);
    }

    /** Whether there is a conflict, and it is known where the two chains have parted. */
    boolean isConflictLocated() {
        return isConflictLocated;
    }

    /**
     * Sends the initial state to a new link: the latest certificate, the votes for the latest two checkpoints, the
     * last vote of each validator that has not voted since, and the {@link FutureVotes}.
     *
     * <p>Rationale: the remote end may be such a validator, on a disk that does not know what it has signed.
     */
    public void sendState(Session session, long nowMillis, Outbox out) {
        LinkId link = session.link();
        sendCertificate(link, out);
        long oldest = spec.slotAt(nowMillis).value() - 2L * spec.voting().checkpointSlots();
        List<Vote> latest = new ArrayList<>(book.votesAfter(oldest));
        for (PublicKey validator : chain.votesInBlocks().voters().keys()) {
            book.latestOf(validator)
                    .filter(vote -> vote.target().slot().value() <= oldest)
                    .ifPresent(latest::add);
        }
        if (FutureVotes.areSafeFor(session)) {
            latest.addAll(future.of(chain.votesInBlocks().voters()));
        }
        for (int from = 0; from < latest.size(); from += BlockVotes.CAST_MAX) {
            int to = Math.min(latest.size(), from + BlockVotes.CAST_MAX);
            out.send(link, new Message.Votes(latest.subList(from, to)));
        }
    }

    public void sendCertificate(LinkId link, Outbox out) {
        if (certificate != null && certificate.fitsAMessage()) {
            out.send(link, new Message.Final(certificate));
        }
    }

    /** Upper bound of the bytes that {@link #sendCertificate} sends. */
    public long certificateBytesMax() {
        int voters = certificate == null ? 0 : certificate.electorate().keys().size();
        return (long) voters * CertificateCodec.BYTES_MAX / Certificate.VOTERS_MAX;
    }

    /** Advances the vote book to this time; called before each event is handled. */
    public void advanceTo(long nowMillis) {
        if (spec.voting().isOn()) {
            Slot now = spec.slotAt(nowMillis);
            book.reach(now);
            future.reach(now);
        }
    }

    /**
     * Handles timeouts: persists what has become final and reports the start and end of an outage of finality. After a
     * start, or while syncing, the report is delayed, because the latest final checkpoint is not known yet.
     *
     * @param quiet the latest slot in which the network rested
     * @param canWrite whether the disk accepts writes
     */
    public boolean wake(long nowMillis, Slot quiet, boolean canWrite, Outbox out) {
        if (!spec.voting().isOn()) {
            return false;
        }
        if (conflict != null) {
            reportConflict(conflict, out);
        }
        if (canWrite) {
            persisted.persist(lastFinal, Optional.ofNullable(certificate), out);
        }
        Slot now = spec.slotAt(nowMillis);
        long slots = now.value() - lastFinal.slot().orLater(quiet).value();
        boolean isLong = slots > (long) STALLED_CHECKPOINTS * spec.voting().checkpointSlots();
        isStalled = isLong;
        boolean isOverdue =
                slots > (long) OVERDUE_CHECKPOINTS * spec.voting().checkpointSlots() && now.isAfter(lastRivalSearch);
        if (isOverdue) {
            lastRivalSearch = now;
            chain.seekSideBranch(spec.beginOf(lastFinal.slot()));
        }
        if (chain.isPrefixOfBestHeaders() || reportStallAfter == null) {
            reportStallAfter =
                    now.plus((long) STALLED_CHECKPOINTS * spec.voting().checkpointSlots());
        }
        boolean hasBlocks = chain.bestHeader().height().value() > 0;
        boolean isReportDue = isLong && hasBlocks && (isStallReported || now.isAfter(reportStallAfter));
        if (isReportDue != isStallReported) {
            isStallReported = isReportDue;
            out.report(new VotingFact.FinalityStalled(isLong, lastFinal.slot(), slots));
        }
        return isOverdue;
    }
}
