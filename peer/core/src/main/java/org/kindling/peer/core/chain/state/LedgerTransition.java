package org.kindling.peer.core.chain.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.kindling.peer.core.chain.payload.MemberRules;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.rules.ConsensusRules;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TwoVotes;

/**
 * Applies a block to the whole state: transactions change the accounts ({@link StateTransition}), votes change finality
 * ({@link BranchFinality}).
 */
public final class LedgerTransition {

    private final NetworkSpec spec;
    private final HeaderRules rules;
    private final StateTransition accounts;
    private final Issuance issuance;
    private final VoteRewards rewards;
    private final RuleChangeRules ruleChanges;
    private final MemberRules members;

    /**
     * The parts of a block that change the state.
     *
     * @param parent id of the block to whose state it applies
     * @param version that of its header, which selects the rules only where miners decide on them
     */
    public record Content(
            Height height,
            Hash parent,
            long timeMillis,
            Address producer,
            List<Transaction> transactions,
            BlockVotes votes,
            int version) {
        /** A block that no miners upgrade. */
        public Content(
                Height height,
                Hash parent,
                long timeMillis,
                Address producer,
                List<Transaction> transactions,
                BlockVotes votes) {
            this(height, parent, timeMillis, producer, transactions, votes, RuleSet.FIRST.version());
        }

        static Content of(Block block) {
            BlockHeader header = block.header();
            return new Content(
                    header.height(),
                    header.parent(),
                    header.timeMillis(),
                    header.producer(),
                    block.transactions(),
                    block.votes(),
                    header.version());
        }
    }

    /** Result of applying a block. */
    public sealed interface Result {
        record Moved(LedgerState state) implements Result {
            @Override
            public <R> R fold(Function<LedgerState, R> moved, Function<Fault, R> refused) {
                return moved.apply(state);
            }
        }

        /** The block is invalid on this branch. */
        record Refused(Fault fault) implements Result {
            @Override
            public <R> R fold(Function<LedgerState, R> moved, Function<Fault, R> refused) {
                return refused.apply(fault);
            }
        }

        /** Calls the function of this result. */
        <R> R fold(Function<LedgerState, R> moved, Function<Fault, R> refused);
    }

    public LedgerTransition(NetworkSpec spec) {
        this.spec = spec;
        this.rules = ConsensusRules.of(spec);
        this.accounts = new StateTransition(spec);
        this.issuance = new Issuance(spec);
        this.rewards = new VoteRewards(spec);
        this.ruleChanges = new RuleChangeRules(spec);
        this.members = new MemberRules(spec);
    }

    /** Applies a block with this content. */
    public Result apply(LedgerState before, Content content) {
        Optional<RuleChange> change = content.votes().ruleChange();
        if (change.isPresent() && !isValid(change.get(), before, content.height())) {
            return new Result.Refused(Fault.BLOCK_RULE_CHANGE);
        }
        int bytesMax = before.accounts().blockBytesMax();
        if (bytesMax < Block.BYTES_MAX
                && content.transactions().stream()
                                .mapToLong(Transaction::sizeBytes)
                                .sum()
                        > bytesMax) {
            return new Result.Refused(Fault.BLOCK_TOO_LARGE);
        }
        ActiveRules earlier = ActiveRules.of(before.accounts());
        ActiveRules active = rulesOf(content, earlier, before.votes());
        StateTrie opened = active.opened(
                spec,
                active.equals(earlier) ? before.accounts() : active.storedIn(before.accounts()),
                content.timeMillis());
        Amount reward = Amount.of(Math.min(
                room(before.supply(), active),
                issuance.rewardAt(content.height()).units()));
        StateTransition.Result moved =
                accounts.apply(opened, content.height(), content.producer(), content.transactions(), reward);
        if (!(moved instanceof StateTransition.Result.Moved after)) {
            return new Result.Refused(Fault.BLOCK_TRANSACTION);
        }
        Amount supply = before.supply().plus(reward).minus(after.stakes().burnt());
        Result result = spec.voting().isOn()
                ? applyVotes(before, content, active, after, supply)
                : new Result.Moved(new LedgerState(after.state(), supply, before.votes()));
        return result.fold(state -> new Result.Moved(BlockEnd.closed(spec, active, state)), Result.Refused::new);
    }

    /** The units that rewards may still create. Where members can borrow, they leave room for that. */
    private long room(Amount supply, ActiveRules active) {
        long reserved = spec.membership().isOn() && Feature.BOOKS.isIn(active.rules()) ? Setting.DEBTS_MAX : 0;
        return Math.max(0, Amount.MAX_UNITS - reserved - supply.units());
    }

    /**
     * Follows the validators through a valid block, on a state without the balances of other accounts.
     *
     * @return empty unless the result is the electorate that the header names
     */
    public Optional<LedgerState> followValidators(LedgerState before, Block block) {
        Content content = Content.of(block);
        ActiveRules earlier = ActiveRules.of(before.accounts());
        ActiveRules active = rulesOf(content, earlier, before.votes());
        StateTrie stored = active.equals(earlier) ? before.accounts() : active.storedIn(before.accounts());
        StateTransition.Result.Moved after =
                accounts.applyToValidators(stored, content.height(), content.transactions());
        // With the largest supply no rewards are paid.
        return applyVotes(before, content, active, after, Amount.MAX)
                .fold(Optional::of, fault -> Optional.<LedgerState>empty())
                .filter(state -> state.votes().voters().equals(before.votes().voters())
                        || state.votes()
                                .voters()
                                .root()
                                .equals(block.header().ballot().electorate()));
    }

    private boolean isValid(RuleChange change, LedgerState before, Height height) {
        return change.content().rules().version() <= RuleSet.LATEST_VERSION
                && ruleChanges.isDue(change, before, Height.of(height.value() - 1))
                && change.isTrulySigned(SignatureRule.best());
    }

    /** The one place that selects the rules of a block: those of its parent, or those of the decision in it. */
    private ActiveRules rulesOf(Content content, ActiveRules earlier, BranchFinality votes) {
        if (!spec.voting().isOn()) {
            return earlier.mined(content.version());
        }
        ActiveRules active = content.votes().ruleChange().map(earlier::after).orElse(earlier);
        if (!Feature.REST.isIn(active.rules())) {
            return active;
        }
        Slot slot = spec.slotAt(content.timeMillis());
        boolean unstakes = content.transactions().stream()
                .anyMatch(transaction -> PayloadKind.of(transaction) == PayloadKind.UNSTAKE);
        long locked =
                unstakes ? content.height().value() + spec.voting().staking().lockedBlocks() : active.locked();
        boolean endsRest = earlier.isAllFinal(votes);
        boolean isBusy = endsRest
                || !content.transactions().isEmpty()
                || !content.votes().guilt().isEmpty()
                || content.votes().ruleChange().isPresent()
                || votes.isChanging()
                || content.height().value() <= locked;
        return new ActiveRules(
                active.rules(),
                active.sequence(),
                isBusy && active.rules().rests() ? slot : active.busy(),
                endsRest ? slot : active.woken(),
                locked);
    }

    private Result applyVotes(
            LedgerState before,
            Content content,
            ActiveRules active,
            StateTransition.Result.Moved after,
            Amount supply) {
        StateChanges changes = new StateChanges(after.state());
        Map<PublicKey, Long> stakes = stakes(before.votes(), after.stakes().stakes());
        stakes.putAll(after.stakes().appointed());
        for (TwoVotes proof : content.votes().guilt()) {
            boolean isNewProof = before.votes().isOurs(proof) && !changes.isGuilty(proof.validator());
            if (!isNewProof) {
                return new Result.Refused(Fault.BLOCK_GUILT);
            }
            changes.setGuilty(proof.validator());
            stakes.put(proof.validator(), 0L);
        }
        Map<Address, Amount> earned = rewards.of(content.timeMillis(), content.producer(), content.votes());
        Amount total = earned.values().stream().reduce(Amount.ZERO, Amount::plus);
        boolean fitsSupply = total.units() <= room(supply, active);
        if (fitsSupply) {
            earned.forEach(changes::credit);
        }
        Amount supplyAfter = fitsSupply ? supply.plus(total) : supply;
        long stalledSlots = BlockEnd.stalledSlots(active, before.votes(), spec.slotAt(content.timeMillis()));
        List<Recovery> exclusions =
                stalledSlots * spec.voting().slotMillis() >= before.accounts().stallMillis()
                        ? exclusions(content.transactions(), active)
                        : List.of();
        List<Recovery> ofAdministrators = exclusions.stream()
                .filter(exclusion -> Feature.EXCLUSION_BY_ADMINISTRATORS.isIn(active.rules())
                        && members.isApproved(before.accounts(), exclusion))
                .toList();
        BranchFinality.Child child = new BranchFinality.Child(
                spec.slotAt(content.timeMillis()),
                content.parent(),
                content.votes().cast(),
                stakes,
                exclusions,
                ofAdministrators,
                active.woken());
        return before.votes()
                .after(child)
                .fold(
                        votes -> {
                            ofAdministrators.stream()
                                    .flatMap(exclusion -> exclusion.content().absent().stream())
                                    .filter(key -> votes.stakeOf(key) == 0)
                                    .forEach(key -> MemberRules.exclude(changes, key));
                            BlockEnd.followStall(before.accounts(), changes, votes);
                            return new Result.Moved(new LedgerState(changes.applied(), supplyAfter, votes));
                        },
                        Result.Refused::new);
    }

    /** None if no key may make such statements. */
    private List<Recovery> exclusions(List<Transaction> transactions, ActiveRules active) {
        List<Recovery> exclusions = new ArrayList<>();
        boolean mayAdministrators =
                spec.membership().isOn() && Feature.EXCLUSION_BY_ADMINISTRATORS.isIn(active.rules());
        if (spec.voting().operators().keys().isEmpty() && !mayAdministrators) {
            return exclusions;
        }
        for (Transaction transaction : transactions) {
            Payloads.exclusion(transaction).ifPresent(exclusions::add);
        }
        return exclusions;
    }

    /** The new stakes of all validators whose stakes the block changes. */
    private static Map<PublicKey, Long> stakes(BranchFinality before, Map<PublicKey, Long> changes) {
        Map<PublicKey, Long> stakes = new TreeMap<>();
        changes.forEach((validator, more) -> stakes.put(validator, Math.max(0, before.stakeOf(validator) + more)));
        return stakes;
    }

    /** The ballot that the header of a block with these votes and this resulting state must contain. */
    public BlockHeader.Ballot ballot(BlockVotes votes, LedgerState after) {
        if (!spec.voting().isOn()) {
            return BlockHeader.Ballot.NONE;
        }
        boolean isWhole = after.accounts().has(Feature.SNAPSHOTS);
        return new BlockHeader.Ballot(
                votes.root(),
                after.votes().voters().root(),
                isWhole ? BranchFinality.digest(after.votes().image()) : Hash.ZERO);
    }

    /** Applies a block and compares the result with its header. */
    public Result check(LedgerState before, Block block) {
        Optional<Fault> turn = turnFault(before, block.header());
        if (turn.isPresent()) {
            return new Result.Refused(turn.get());
        }
        Result result = apply(before, Content.of(block));
        if (!(result instanceof Result.Moved moved)) {
            return result;
        }
        if (ActiveRules.of(moved.state().accounts()).rules().version()
                != block.header().version()) {
            return new Result.Refused(Fault.BLOCK_VERSION);
        }
        if (!moved.state().accounts().root().equals(block.header().stateRoot())) {
            return new Result.Refused(Fault.BLOCK_STATE_ROOT);
        }
        boolean isBallotCorrect =
                ballot(block.votes(), moved.state()).equals(block.header().ballot());
        return isBallotCorrect ? moved : new Result.Refused(Fault.BLOCK_ELECTORATE);
    }

    /** Why the signer of this header may not make a block in this state; empty if it may. */
    public Optional<Fault> turnFault(LedgerState before, BlockHeader header) {
        return rules.turnFault(header, before.votes());
    }
}
