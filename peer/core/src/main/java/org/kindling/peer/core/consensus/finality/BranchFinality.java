package org.kindling.peer.core.consensus.finality;

import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/**
 * Finality as the blocks of one branch show it: the validators with their voting weights, and the justified and the
 * final checkpoint. Part of the state after a block; immutable.
 *
 * <p>It depends only on the blocks of the branch. Rationale: all peers must agree on the validity of a block, on the
 * rank of its producer and on its rewards, whatever else they have received. Votes that are only gossiped are kept in
 * the {@link VoteBook}.
 *
 * <p>The weight of a vote is that in the state of its target block. Rationale: that one state is then enough to verify
 * a certificate, with the same result on every peer.
 *
 * <p>A change of stakes waits until the block that contains it is final in the state of a parent, and takes effect in
 * that parent's child. From then on the validators before and after the change decide together ({@link Electorate})
 * until a checkpoint that both have decided is final; only then can the next change take effect. The last validator
 * with a stake remains one until there is another.
 */
public final class BranchFinality {
    /** Maximum number of pending changes. */
    private static final int CHANGES_MAX = 1_024;

    private final VotingRules rules;
    private final Slot slot;
    private final Checkpoint justified;
    private final Checkpoint finalised;
    private final ValidatorWeights validatorRecords;
    private final Slot changedAt;
    private final List<Change> pending;
    private final RecentSlots recentSlots;

    /**
     * A pending change of one stake.
     *
     * @param madeIn slot of the block that contains it
     * @param stake the new stake; 0 if the validator leaves
     */
    private record Change(Slot madeIn, PublicKey validator, long stake) {}

    /**
     * A block on top of the one with this state.
     *
     * @param slot slot of the new block, later than its parent's
     * @param parent id of the block with this state
     * @param votes with valid signatures
     * @param stakes the new stake of each validator whose stake changes; 0 if the validator leaves
     * @param recoveries statements that certain validators will not return
     * @param ofAdministrators those of the statements that enough administrators have signed
     * @param woken slot in which the latest rest ended; no checkpoint before it counts as stalled
     */
    public record Child(
            Slot slot,
            Hash parent,
            List<Vote> votes,
            Map<PublicKey, Long> stakes,
            List<Recovery> recoveries,
            List<Recovery> ofAdministrators,
            Slot woken) {
        /** A block under version 1 of the rules. */
        public Child(Slot slot, Hash parent, List<Vote> votes, Map<PublicKey, Long> stakes, List<Recovery> recoveries) {
            this(slot, parent, votes, stakes, recoveries, List.of(), Slot.GENESIS);
        }

        public Child {
            votes = List.copyOf(votes);
            recoveries = List.copyOf(recoveries);
            ofAdministrators = List.copyOf(ofAdministrators);
            stakes = Collections.unmodifiableMap(new TreeMap<>(stakes));
            stakes.values().forEach(stake -> Check.argument(stake >= 0, "negative stake %s", stake));
        }
    }

    public sealed interface Result {
        record Moved(BranchFinality after) implements Result {
            @Override
            public <R> R fold(Function<BranchFinality, R> moved, Function<Fault, R> refused) {
                return moved.apply(after);
            }
        }

        /** The block is invalid on this branch. */
        record Refused(Fault fault) implements Result {
            @Override
            public <R> R fold(Function<BranchFinality, R> moved, Function<Fault, R> refused) {
                return refused.apply(fault);
            }
        }

        <R> R fold(Function<BranchFinality, R> moved, Function<Fault, R> refused);
    }

    /** The scalar parts of the state. */
    private record Position(Slot slot, Checkpoint justified, Checkpoint finalised, Slot changedAt) {}

    private BranchFinality(
            VotingRules rules,
            Position position,
            ValidatorWeights validatorRecords,
            List<Change> pending,
            RecentSlots recentSlots) {
        this.rules = rules;
        this.slot = position.slot();
        this.justified = position.justified();
        this.finalised = position.finalised();
        this.changedAt = position.changedAt();
        this.validatorRecords = validatorRecords;
        this.pending = List.copyOf(pending);
        this.recentSlots = recentSlots;
    }

    /** The state after genesis, which is justified and final. */
    public static BranchFinality atGenesis(VotingRules rules, Hash genesis, Map<PublicKey, Long> stakes) {
        ValidatorWeights validatorRecords = ValidatorWeights.founders(stakes);
        Checkpoint root = new Checkpoint(Slot.GENESIS, genesis);
        return new BranchFinality(
                rules,
                new Position(Slot.GENESIS, root, root, Slot.GENESIS),
                validatorRecords,
                List.of(),
                RecentSlots.atGenesis(root, validatorRecords.electorate()));
    }

    /**
     * Reads a state from its image.
     *
     * @param image as written by {@link #image}
     * @throws MalformedException if the image is invalid
     */
    public static BranchFinality of(VotingRules rules, Bytes image) throws MalformedException {
        FinalityImageReader in = new FinalityImageReader(image);
        try {
            Position position = new Position(in.slot(), in.checkpoint(), in.checkpoint(), in.slot());
            ValidatorWeights validatorRecords = ValidatorWeights.read(in);
            List<Change> pending = new ArrayList<>();
            in.each(() -> pending.add(new Change(in.slot(), in.key(), in.number())));
            RecentSlots recentSlots = RecentSlots.read(rules, in);
            in.end();
            return new BranchFinality(rules, position, validatorRecords, pending, recentSlots);
        } catch (IllegalArgumentException | ArithmeticException | BufferUnderflowException e) {
            throw new MalformedException(Fault.UNREADABLE, "invalid finality image: " + e.getMessage(), e);
        }
    }

    /** The state as bytes, without the rules. Equal images mean equal behaviour. */
    public Bytes image() {
        FinalityImageWriter out = new FinalityImageWriter();
        out.slot(slot);
        out.checkpoint(justified);
        out.checkpoint(finalised);
        out.slot(changedAt);
        validatorRecords.write(out);
        out.each(pending, change -> {
            out.slot(change.madeIn());
            out.key(change.validator());
            out.number(change.stake());
        });
        recentSlots.write(out);
        return out.written();
    }

    /** What a header says about the state with this image, from version 2 of the rules on. */
    public static Hash digest(Bytes image) {
        return Hash.tagged(Domain.FINALITY, image.toArray());
    }

    /** Slot of the block with this state. */
    public Slot slot() {
        return slot;
    }

    /** The latest checkpoint that the votes in the blocks of this branch justify. */
    public Checkpoint justified() {
        return justified;
    }

    /** The latest checkpoint that the votes in the blocks of this branch make final. */
    public Checkpoint finalised() {
        return finalised;
    }

    /**
     * Slot of the justified checkpoint if it is far behind this block; empty while blocks include votes normally.
     *
     * <p>Rationale: of two blocks for one slot the heavier one may lack the latest votes, and the next block includes
     * them. A branch that has lacked them for long will never include them.
     */
    public Optional<Slot> laggingJustifiedSlot() {
        boolean isNormal = slot.value() - justified.slot().value() <= rules.normalLagSlots();
        return isNormal ? Optional.empty() : Optional.of(justified.slot());
    }

    /** The electorate of the block with this state. */
    public Electorate voters() {
        return validatorRecords.electorate();
    }

    /** Whether the votes of this key alone make a checkpoint final. */
    public boolean isSupermajorityAlone(PublicKey validator) {
        return voters().isSupermajority(List.of(validator));
    }

    /** The electorate of a checkpoint that is no older than the justified one. */
    public Electorate votersAt(Slot checkpoint) {
        return draftOn(Hash.ZERO).electorateAt(checkpoint);
    }

    /**
     * The validators that may make the next block, weighted by stake. Rationale: an absent validator loses voting
     * weight, but not its turns.
     */
    public Validators proposers() {
        return validatorRecords.byStake();
    }

    /** The latest stake of this validator, including pending changes. */
    public long stakeOf(PublicKey validator) {
        long stake = validatorRecords.stakeOf(validator);
        for (Change change : pending) {
            stake = change.validator().equals(validator) ? change.stake() : stake;
        }
        return stake;
    }

    /**
     * Whether this validator may vote on this branch: its stake is in effect, or was until a change that is not
     * complete yet.
     */
    public boolean mayVote(PublicKey validator) {
        return validatorRecords.contains(validator);
    }

    /** Whether a validator remains after all pending changes. Otherwise the present ones stay validators. */
    public boolean hasSuccessors() {
        Map<PublicKey, Long> stakes = new TreeMap<>();
        pending.forEach(change -> stakes.put(change.validator(), change.stake()));
        return validatorRecords.hasValidatorsAfter(stakes);
    }

    /** Whether a change of validators waits to take effect, or is not complete yet. */
    public boolean isChanging() {
        return validatorRecords.isChanging() || !pending.isEmpty() && hasSuccessors();
    }

    /** Whether the recent blocks of this branch contain a vote of this validator for a slot after this one. */
    public boolean hasVotedAfter(PublicKey validator, long since) {
        return recentSlots.hasVotedAfter(validator, since);
    }

    /** Number of validators whose stakes the next block may change. */
    public int changesLeft() {
        return CHANGES_MAX - pending.size();
    }

    /** Whether these votes belong to this network and rule branch. */
    public boolean isOurs(TwoVotes proof) {
        return rules.isOurs(proof.first().content());
    }

    /** Whether this validator may make blocks now, or will after the pending changes. */
    public boolean mayPropose(PublicKey validator) {
        return validatorRecords.byStake().contains(validator)
                || pending.stream().anyMatch(change -> change.validator().equals(validator) && change.stake() > 0);
    }

    /** The validators that have a stake after all pending changes, in ascending order. */
    public List<PublicKey> successors() {
        return Stream.concat(proposers().keys().stream(), pending.stream().map(Change::validator))
                .filter(validator -> stakeOf(validator) > 0)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Applies a block on top of this state. Votes are processed in order, so a vote may start from a checkpoint that
     * earlier ones justify.
     */
    public Result after(Child child) {
        Check.argument(child.slot().isAfter(slot), "slot %s does not follow %s", child.slot(), slot);
        RecentSlots.Draft draft = draftOn(child.parent());
        Checkpoint highest = justified;
        Checkpoint last = finalised;
        for (Vote vote : child.votes()) {
            Optional<Fault> fault = fault(vote, child.slot(), draft);
            if (fault.isPresent()) {
                return new Result.Refused(fault.get());
            }
            if (draft.addVote(vote)) {
                draft.justify(vote.target());
                highest = highest.orLater(vote.target());
                last = rules.linksConsecutiveCheckpoints(vote.content()) ? last.orLater(vote.source()) : last;
            }
        }
        boolean canChange = !validatorRecords.isChanging() || isChangeComplete(draft);
        Map<PublicKey, Long> due = canChange ? due() : Collections.emptyMap();
        List<Change> open = stillPending(child, !due.isEmpty());
        if (open.size() > CHANGES_MAX) {
            return new Result.Refused(Fault.TOO_MANY_CHANGES);
        }
        ValidatorWeights changed = without(child, canChange ? changed(due) : validatorRecords);
        Slot at = changed == validatorRecords ? changedAt : child.slot();
        ValidatorWeights next = rules.stall() == Voting.Stall.LEAK
                ? leaked(changed, child.slot(), last.slot().orLater(child.woken()), draft)
                : changed;
        draft.setElectorate(child.slot(), next.electorate());
        return new Result.Moved(new BranchFinality(
                rules,
                new Position(child.slot(), highest, last, at),
                next,
                open,
                draft.pruned(child.slot().value() - rules.windowSlots(), highest, rules.windowSlots())));
    }

    /**
     * Selects the votes that the next block may contain, in a valid order. Sources rise, so that a vote may start from
     * a checkpoint that earlier ones justify. With equal sources the latest targets come first, so that old votes never
     * displace new ones.
     *
     * @param made slot of the next block
     * @param parent id of the block with this state
     */
    public List<Vote> choose(Slot made, Hash parent, Collection<Vote> offered) {
        List<Vote> inOrder = new ArrayList<>(offered);
        inOrder.sort(Comparator.comparing((Vote vote) -> vote.source().slot())
                .thenComparing(vote -> vote.target().slot(), Comparator.reverseOrder())
                .thenComparing(Vote::validator));
        RecentSlots.Draft draft = draftOn(parent);
        List<Vote> chosen = new ArrayList<>();
        for (Vote vote : inOrder) {
            if (chosen.size() < BlockVotes.CAST_MAX && fault(vote, made, draft).isEmpty()) {
                chosen.add(vote);
                if (draft.addVote(vote)) {
                    draft.justify(vote.target());
                }
            }
        }
        return chosen;
    }

    private RecentSlots.Draft draftOn(Hash parent) {
        RecentSlots.Draft draft = recentSlots.draft();
        draft.add(slot, parent);
        return draft;
    }

    private Optional<Fault> fault(Vote vote, Slot made, RecentSlots.Draft draft) {
        Slot target = vote.target().slot();
        if (!rules.isOurs(vote.content())) {
            return Optional.of(Fault.VOTE_OF_ANOTHER_NETWORK);
        }
        if (!made.isAfter(target) || !isStillTaken(target)) {
            return Optional.of(Fault.VOTE_OUT_OF_TIME);
        }
        boolean isOfThisBranch =
                rules.isCheckpoint(target) && draft.checkpointAt(target).equals(Optional.of(vote.target()));
        if (!isOfThisBranch) {
            return Optional.of(Fault.VOTE_FOR_ANOTHER_BRANCH);
        }
        if (!draft.isJustified(vote.source())) {
            return Optional.of(Fault.VOTE_FROM_UNJUSTIFIED);
        }
        if (!draft.electorateAt(target).contains(vote.validator())) {
            return Optional.of(Fault.VOTE_OF_NO_VALIDATOR);
        }
        return draft.contains(vote) ? Optional.of(Fault.VOTE_REPEATED) : Optional.empty();
    }

    /** The pending changes that are final in the state of the parent; empty if they would leave no validator. */
    private Map<PublicKey, Long> due() {
        Map<PublicKey, Long> stakes = new TreeMap<>();
        pending.stream().filter(this::isFinal).forEach(change -> stakes.put(change.validator(), change.stake()));
        return validatorRecords.hasValidatorsAfter(stakes) ? stakes : Collections.emptyMap();
    }

    /**
     * Votes are accepted for a limited time after they are due. Votes right after the justified checkpoint are accepted
     * until another checkpoint is justified. Rationale: a validator that has seen a supermajority for one of these
     * never votes from an earlier source again, and all others must learn of it from blocks, however long they were
     * disconnected.
     */
    private boolean isStillTaken(Slot target) {
        boolean isRecent = target.value() > slot.value() - rules.windowSlots();
        boolean isNext = target.isAfter(justified.slot())
                && target.value() <= justified.slot().value() + rules.windowSlots();
        return isRecent || isNext;
    }

    /** Completes the last change and applies these stakes; returns the same instance if there is neither. */
    private ValidatorWeights changed(Map<PublicKey, Long> stakes) {
        ValidatorWeights completed = validatorRecords.isChanging() ? validatorRecords.completed() : validatorRecords;
        return stakes.isEmpty() ? completed : completed.with(stakes);
    }

    /**
     * Removes the validators that enough operators or administrators declare lost, if finality has stalled at the
     * checkpoint they name. The removal takes effect at once, without a joint decision of old and new validators.
     * Rationale: that decision could never become final.
     */
    private ValidatorWeights without(Child child, ValidatorWeights present) {
        ValidatorWeights remaining = present;
        for (Recovery recovery : child.recoveries()) {
            boolean isStuck = child.slot().value()
                            - finalised.slot().orLater(child.woken()).value()
                    > rules.stallSlots();
            boolean isApplicable = recovery.content().lastFinal().equals(finalised)
                    && rules.isOurs(recovery)
                    && (recovery.isEnoughFor(rules.operators())
                            || child.ofAdministrators().contains(recovery));
            remaining = isStuck && isApplicable
                    ? remaining.without(recovery.content().absent())
                    : remaining;
        }
        return remaining;
    }

    /** Whether a checkpoint that the validators before and after the last change decided together is final. */
    private boolean isChangeComplete(RecentSlots.Draft draft) {
        return draft.blockSlotAt(finalised.slot())
                .filter(made -> !changedAt.isAfter(made))
                .isPresent();
    }

    private boolean isFinal(Change change) {
        return !change.madeIn().isAfter(finalised.slot());
    }

    private List<Change> stillPending(Child child, boolean haveTakenEffect) {
        List<Change> open = new ArrayList<>(pending);
        open.removeIf(change -> haveTakenEffect && isFinal(change));
        child.stakes().forEach((key, stake) -> open.add(new Change(child.slot(), key, stake)));
        return open;
    }

    /**
     * Takes voting weight from validators that missed votes for stalled checkpoints, and returns some to those that
     * voted. Considers the checkpoints whose inclusion period ended since the parent. New validators are exempt, as
     * they could not vote then.
     */
    private ValidatorWeights leaked(ValidatorWeights changed, Slot made, Slot progress, RecentSlots.Draft draft) {
        long from = slot.value() - rules.inclusionSlots() + 1;
        long until = Math.min(slot.value(), made.value() - rules.inclusionSlots());
        long stalledFrom = Math.max(from, progress.value() + rules.stallSlots() + 1);
        long stalled = checkpointsIn(stalledFrom, until);
        return changed.map((key, member) -> validatorRecords.contains(key)
                ? member.after(draft.votesOf(key, from, until), stalled - draft.votesOf(key, stalledFrom, until))
                : member);
    }

    private long checkpointsIn(long from, long until) {
        return from > until ? 0 : Math.floorDiv(until, rules.interval()) - Math.floorDiv(from - 1, rules.interval());
    }

    @Override
    public String toString() {
        return "slot " + slot + ", justified " + justified + ", final " + finalised;
    }
}
