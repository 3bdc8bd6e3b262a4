package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.consensus.finality.SigningGuard;
import org.kindling.peer.core.consensus.finality.VoteTarget;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.consensus.stake.ProposerSlot;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.rules.LongStall;
import org.kindling.peer.core.rules.Rest;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/**
 * Signs one vote per checkpoint with the local validator key: as soon as the block of the slot's first proposer is
 * written, otherwise after three quarters of the slot.
 *
 * <p>Rationale: votes must reach the proposer of the next slot. Without the first proposer's block signing is delayed,
 * because that block may come late from a clock that is half a slot behind, and outweighs any other.
 *
 * <p>After a start no vote is signed for two intervals, see {@link SigningGuard}, and none before the
 * {@link SigningHistory} is complete and the {@link VotingClock} is trusted.
 *
 * <p>Only blocks that are on disk with all their ancestors get a vote, so that a final block is on the disks of more
 * than two thirds.
 */
public final class OwnVotes {
    private final SigningHistory history;
    private final VotingClock clock;
    private final Chain chain;
    private final Finality finality;
    private final Rest rest;
    private final LongStall stall;
    private final Producer producer;
    private final PendingOperations operations;
    private final Outbox out;
    private final NetworkSpec spec;
    private final NetworkId network;
    private final KeyPair validator;
    private final SigningGuard guard;
    private final long silentAfterStartMillis;
    private boolean isSilenceReported;
    private boolean isHistoryReported;
    private boolean isWithholding;
    private Slot next;
    /** What the disk knows as signed. */
    private LastSigned written;

    /** What keeps the local key from voting, as far as other peers are told. */
    public enum Wait {
        NOTHING,
        /** Enough others to begin with, because it looks unused. */
        COMPANY,
        /** Knowledge of what it has signed. */
        HISTORY,
        /** Blocks that may make it a validator, and that its clock is too far behind to accept. */
        BLOCKS
    }

    /** @param signed what the local key has signed in earlier runs */
    public OwnVotes(
            PeerSetup setup,
            LastSigned signed,
            SigningHistory history,
            VotingClock clock,
            Chain chain,
            Finality finality,
            Rest rest,
            LongStall stall,
            Producer producer,
            PendingOperations operations,
            Outbox out,
            long nowMillis) {
        this.history = history;
        this.clock = clock;
        this.chain = chain;
        this.finality = finality;
        this.rest = rest;
        this.stall = stall;
        this.producer = producer;
        this.operations = operations;
        this.out = out;
        this.spec = setup.spec();
        this.network = spec.id();
        this.validator = setup.validator();
        this.next = spec.slotAt(nowMillis).plus(1);
        this.silentAfterStartMillis =
                nowMillis + 2L * spec.voting().checkpointSlots() * spec.voting().slotMillis();
        this.written = signed;
        this.guard = new SigningGuard(
                validator.publicKey(),
                signed,
                spec.slotAt(nowMillis),
                history.lastPossible(),
                spec.voting().checkpointSlots());
    }

    /** Learns from a correctly signed vote what the local key has signed, and whether a second signer uses it. */
    void received(Vote vote) {
        stall.heard(vote);
        if (!vote.validator().equals(validator.publicKey())) {
            return;
        }
        history.clockIsBehind(clock.behindMillis());
        explainByClock(vote.target().slot());
        boolean wasDetected = hasDoppelganger();
        SigningGuard.Origin origin = guard.onOwnVote(vote);
        if (hasDoppelganger() && !wasDetected) {
            out.report(new VotingFact.TwinHeard(
                    validator.publicKey(), vote.target().slot()));
        }
        // A record would pass for a complete history at the next start, also if only later blocks appoint the key.
        if (origin != SigningGuard.Origin.KNOWN && history.isComplete()) {
            persistSigned();
        }
    }

    /** Whether this vote, if its signature is valid, shows something new about the local key. */
    boolean isNews(Vote vote) {
        return vote.validator().equals(validator.publicKey()) && !guard.signed().covers(vote.content());
    }

    private void persistSigned() {
        operations.expect(
                out.persist(List.of(new StoredEntry.ValidatorSigned(guard.signed()))),
                new PendingOperation.Housekeeping());
    }

    /** Whether the local key may not sign yet, because it is not known what it has signed before. */
    private boolean isHistoryMissing() {
        return history.isMissing();
    }

    private boolean maySign() {
        return !isHistoryMissing() && !clock.lacksWitness();
    }

    /** Whether the local key may sign a block, and the block would be of use. */
    public boolean mayPropose() {
        return maySign() && !stall.isPaused();
    }

    /** Whether the local key cannot vote for a reason that a few slots do not end. */
    public boolean isHindered() {
        return hasDoppelganger()
                || silentUntilMillis() > 0
                || clock.lacksWitness()
                || clock.isUnfitToBegin()
                || isHistoryMissing() && waitsForValidators();
    }

    private boolean waitsForValidators() {
        PeerView.HistoryWait wait = historyWait();
        return wait == PeerView.HistoryWait.VALIDATORS || wait == PeerView.HistoryWait.FIRST_START;
    }

    /** Whether key and clock would allow a vote now, if one were due. */
    public boolean canVote(long nowMillis) {
        return isVoting()
                && maySign()
                && !isHindered()
                && nowMillis >= silentAfterStartMillis
                && clock.isTrusted(nowMillis);
    }

    public Wait toldWait() {
        if (!isVoting()) {
            return Wait.NOTHING;
        }
        if (clock.mayHideAppointment()) {
            return Wait.BLOCKS;
        }
        if (history.isBeginner() && !clock.isDisputed()) {
            return Wait.COMPANY;
        }
        return isHistoryMissing() ? Wait.HISTORY : Wait.NOTHING;
    }

    public boolean isClockComparedWithVoter() {
        return clock.isComparedWithVoter();
    }

    /** Whether to sign no votes; for demonstrations. */
    public void withhold(boolean isNowWithholding) {
        isWithholding = isNowWithholding;
    }

    public void confirmFirstStart() {
        if (historyWait() == PeerView.HistoryWait.FIRST_START) {
            history.confirmFirstStart();
        }
    }

    /** What signing waits for. */
    public PeerView.HistoryWait historyWait() {
        return history.waitsFor(guard.signed());
    }

    /** What the local key has signed, according to the disk. */
    public LastSigned written() {
        return written;
    }

    /** Whether a second signer with the local key was detected. */
    public boolean hasDoppelganger() {
        return guard.signed().hasTwin();
    }

    /** Whether the clocks of all recent reference peers contradict the local one, so that no vote is signed. */
    public boolean isClockDisputed() {
        return clock.isDisputed() && isVoting();
    }

    /** Whether the history cannot complete, because other clocks are far ahead of the local one. */
    public boolean isHeldByOtherClocks() {
        return isHistoryMissing() && history.heedsOtherClocks() && clock.isBehind() && isVoting();
    }

    public void clockJumped(long nowMillis) {
        clock.jumped(nowMillis);
        startAgain(nowMillis);
    }

    private void startAgain(long nowMillis) {
        if (history.isOpen()) {
            history.startAgain(nowMillis);
            startedAfter(history.lastPossible());
        }
    }

    private void explainByClock(Slot target) {
        if (history.movesStartTo(target, clock.behindMillis())) {
            startedAfter(history.lastPossible());
        }
    }

    private void startedAfter(Slot slot) {
        boolean wasDetected = hasDoppelganger();
        guard.startedAfter(slot);
        if (wasDetected && !hasDoppelganger()) {
            out.report(new VotingFact.TwinWithdrawn(validator.publicKey()));
        }
    }

    /**
     * Latest time for which this key has signed while the clock was wrong; no vote is signed before it. 0 if there is
     * none.
     */
    public long silentUntilMillis() {
        Slot signed = guard.signed().target();
        return !hasDoppelganger() && signed.isAfter(next.plus(1)) ? spec.beginOf(signed) : 0;
    }

    public long nextDeadline() {
        return isVoting() && !rest.isAllFinal() ? dueMillis() : Long.MAX_VALUE;
    }

    /**
     * Whether this peer votes. Where validators take turns, only active producers vote; with proof of work, every key
     * with a stake.
     */
    private boolean isVoting() {
        boolean isActive = switch (ConsensusKind.of(spec)) {
            case PROOF_OF_WORK -> true;
            case STAKE -> producer.isRunning();
        };
        return spec.voting().isOn() && isActive;
    }

    private long dueMillis() {
        return Math.max(VotingRules.votedAtMillis(spec, next), silentAfterStartMillis);
    }

    /** @param isReady whether the chain is current and the disk accepts writes */
    public void wake(long nowMillis, boolean isReady) {
        Slot slot = spec.slotAt(nowMillis);
        updateHistory(nowMillis);
        if (rest.isAllFinal() || !isVoting()) {
            if (slot.isAfter(next) && clock.isDisputed()) {
                clock.compare();
            }
            next = next.orLater(slot);
            return;
        }
        boolean isDue = nowMillis >= dueMillis() || isFirstBlockWritten(slot) && nowMillis >= silentAfterStartMillis;
        if (!isDue) {
            return;
        }
        boolean isLate = slot.isAfter(next);
        clock.compare();
        boolean mayVote = maySign() && !history.awaitsFirstLink() && clock.isTrusted(nowMillis);
        if (!isLate && isReady && mayVote && stall.isVoteDue(slot)) {
            reportSilence();
            content(slot).ifPresent(this::persistRecord);
        }
        next = slot.plus(isLate ? 0 : 1);
    }

    private void updateHistory(long nowMillis) {
        history.clockIsBehind(clock.behindMillis());
        if (hasDoppelganger()) {
            explainByClock(guard.signed().target());
        }
        if (history.heedsOtherClocks() && clock.isBehind()) {
            startAgain(nowMillis);
        }
        boolean isComplete =
                history.completes(guard.signed(), !clock.lacksWitness(), clock::passesComparison, nowMillis);
        if (isComplete) {
            guard.closeHistory();
            persistSigned();
        }
        if (isComplete || isVoting() && isHistoryMissing() && !isHistoryReported) {
            isHistoryReported = true;
            out.report(new VotingFact.HistoryMissing(validator.publicKey(), !isComplete));
        }
    }

    /** Whether the block of the slot's first proposer is written, so that there is no need to wait. */
    private boolean isFirstBlockWritten(Slot slot) {
        BlockHeader head = chain.headHeader();
        return slot.equals(next)
                && isOfFirstProposer(head, slot)
                && chain.checkpoints().isWritten(head.id());
    }

    private boolean isOfFirstProposer(BlockHeader head, Slot slot) {
        return switch (ConsensusKind.of(spec)) {
            case PROOF_OF_WORK -> false;
            case STAKE -> {
                ProposerSlot turn = ProposerSlot.at(spec, head.timeMillis());
                yield turn.rank() == 0 && turn.slot().value() == slot.value();
            }
        };
    }

    /**
     * The vote of this slot: from the checkpoint justified by the blocks up to the head to the one that
     * {@link VoteTarget} chooses.
     *
     * <p>Only blocks on disk count, so that everything that justifies the source is available after a restart.
     */
    private Optional<Vote.Content> content(Slot slot) {
        Checkpoint source = finality.source();
        boolean isReady = slot.isAfter(source.slot())
                && slot.value() % spec.voting().checkpointSlots() == 0
                && chain.votesInBlocks().voters().contains(validator.publicKey())
                && chain.checkpoints().isWritten(chain.head().block());
        return isReady
                ? target(slot, source.slot())
                        .map(chain.checkpoints()::at)
                        .filter(to -> chain.checkpoints().isOn(to, source))
                        .map(to -> new Vote.Content(network, spec.rulesId(), source, to))
                : Optional.empty();
    }

    private Optional<Slot> target(Slot slot, Slot source) {
        Slot lastFinal = finality.lastFinal().slot().orLater(rest.active().woken());
        return VoteTarget.at(
                slot,
                new VoteTarget.Position(
                        source,
                        lastFinal,
                        guard.signed().target(),
                        spec.voting().checkpointSlots()));
    }

    private void reportSilence() {
        long until = silentUntilMillis();
        if (until > 0 && !isSilenceReported) {
            isSilenceReported = true;
            out.report(new VotingFact.SignedAhead(validator.publicKey(), until));
        }
    }

    private void persistRecord(Vote.Content content) {
        if (!isWithholding && guard.silence(content).isEmpty()) {
            guard.signs(content);
            history.signs();
            List<StoredEntry> entries = new ArrayList<>(finality.entriesFor(content.source()));
            entries.add(new StoredEntry.ValidatorSigned(guard.signed()));
            operations.expect(out.persist(entries), new PendingOperation.CastVote(content));
        }
    }

    /** Signs the vote, after its record is on disk. */
    public Vote sign(PendingOperation.CastVote operation) {
        written = written.and(operation.content());
        Vote vote = operation.content().sign(validator);
        stall.heard(vote);
        return vote;
    }
}
