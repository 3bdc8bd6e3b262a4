package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.MINER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.core.chain.StakeStateFixture;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** Whole blocks and their headers, by default in a network whose only validator is Alice. */
final class LedgerTransitionTest {
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, List.of(ALICE));

    private static LedgerState atGenesis(NetworkSpec spec) {
        return new StakeStateFixture(spec).state();
    }

    private static Block with(Block block, Consumer<BlockHeader.Fields.Changes> change) {
        return new Block(new BlockHeader(block.header().fields().with(change)), block.transactions(), block.votes());
    }

    private static NetworkSpec with(Voting voting, Amount reward) {
        return new NetworkSpec(
                "votes",
                SPEC.genesisTimeMillis(),
                "test",
                1,
                SPEC.rules(),
                reward,
                SPEC.feePerKibMin(),
                SPEC.allocations(),
                voting);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHeaderNamesItsProposerAndTheStateAfterItsBlock(int version) {
        NetworkSpec spec = SPEC.with(new RuleSet(version, 0));
        StakeChainFixture branch = new StakeChainFixture(spec, List.of(ALICE), MINER, 0);
        Block block = branch.grow(ALICE);
        BranchFinality votes = branch.chain().votesInBlocks();
        Hash finality = version == 1
                ? Hash.ZERO
                : Hash.tagged(Domain.FINALITY, votes.image().toArray());
        Function<Block, Optional<Fault>> fault = any ->
                new LedgerTransition(spec).check(atGenesis(spec), any).fold(state -> Optional.empty(), Optional::of);

        assertThat(block.header().ballot())
                .isEqualTo(new BlockHeader.Ballot(
                        block.votes().root(), votes.voters().root(), finality));
        assertThat(fault.apply(block)).isEmpty();
        assertThat(fault.apply(with(block, to -> to.seal = new Seal.Signed(BOB.publicKey(), BOB.sign(Hash.ZERO)))))
                .contains(Fault.BLOCK_OUT_OF_TURN);
        assertThat(fault.apply(with(block, to -> to.stateRoot = Hash.ZERO))).contains(Fault.BLOCK_STATE_ROOT);
        assertThat(fault.apply(with(block, to -> to.ballot = BlockHeader.Ballot.NONE)))
                .contains(Fault.BLOCK_ELECTORATE);
        assertThat(fault.apply(new Block(block.header(), List.of(BlockFixture.pay(BOB, 0, ALICE, 1)), block.votes())))
                .as("with a transaction of another network")
                .contains(Fault.BLOCK_TRANSACTION);
    }

    @Test
    void validatorsCanBeFollowedWithoutBalancesButNotToAnElectorateThatTheHeaderDoesNotName() {
        StakeChainFixture branch = new StakeChainFixture(SPEC, List.of(ALICE, BOB), MINER, 0);
        RuleChange.Content upgrade = new RuleChange.Content(SPEC.id(), 0, new RuleSet(2, 0), Height.GENESIS);
        branch.order(BOB, new Payload.Stake(BOB.publicKey(), Amount.of(500)));
        branch.grow(
                Optional.of(
                        new RuleChange(upgrade, List.of(upgrade.approve(ALICE, 1)), List.of(upgrade.signReady(ALICE)))),
                ALICE);
        IntStream.range(0, 3).forEach(block -> branch.grow(ALICE));
        LedgerTransition transition = new LedgerTransition(SPEC);

        LedgerState state =
                new LedgerState(StateTrie.EMPTY, Amount.ZERO, atGenesis(SPEC).votes());
        for (Block block : branch.blocks().subList(0, 3)) {
            state = transition.followValidators(state, block).orElseThrow();
        }
        Block changing = branch.blocks().get(3);

        assertThat(state.accounts().rulesVersion()).isEqualTo(2);
        assertThat(transition
                        .followValidators(state, changing)
                        .orElseThrow()
                        .votes()
                        .voters()
                        .now()
                        .keys())
                .containsExactlyInAnyOrder(ALICE.publicKey(), BOB.publicKey());
        assertThat(transition.followValidators(state, with(changing, to -> to.ballot = BlockHeader.Ballot.NONE)))
                .isEmpty();
    }

    @Test
    void withoutValidatorsTheHeaderSelectsTheRulesAndTheClockShowsWholeMinutes() {
        NetworkSpec spec = BlockFixture.SPEC;
        LedgerTransition transition = new LedgerTransition(spec);
        long minute = Duration.ofDays(20_000).toMillis();
        LedgerState state = atGenesis(spec);

        for (int height = 1; height <= 2; height++) {
            LedgerTransition.Content block = new LedgerTransition.Content(
                    Height.of(height), Hash.ZERO, minute + 59_997 + height, MINER, List.of(), BlockVotes.NONE, 2);
            state = ((LedgerTransition.Result.Moved) transition.apply(state, block)).state();
        }

        assertThat(ActiveRules.of(state.accounts()))
                .isEqualTo(new ActiveRules(new RuleSet(2, 0), 1, Slot.GENESIS, Slot.GENESIS, 0));
        assertThat(state.accounts().clockMillis()).isEqualTo(minute);
        assertThat(ActiveRules.nextStep(spec, minute + 59_999)).isEqualTo(minute + 60_000);
        assertThat(transition.ballot(BlockVotes.NONE, state)).isEqualTo(BlockHeader.Ballot.NONE);
    }

    @ParameterizedTest
    @CsvSource({"3, 8", "4, 8", "5, 0"})
    void aVoteIsRewardedOnlyUntilTheNextCheckpointHasPassed(long slot, long reward) {
        Voting.Staking staking = new Voting.Staking(Amount.of(1), 1, Amount.of(8));
        NetworkSpec spec = with(
                new Voting(1_000, 2, Voting.Stall.WAIT, staking, SPEC.voting().founders()), Amount.ZERO);
        StakeStateFixture ledger = new StakeStateFixture(spec);
        ledger.pass(2);
        BlockVotes votes = ledger.votes(ALICE);
        BlockHeader header = new BlockHeader(
                Genesis.of(spec).block().header().fields().with(to -> to.timeMillis = spec.beginOf(Slot.of(slot))));

        Map<Address, Amount> rewards = new VoteRewards(spec).of(new Block(header, List.of(), votes));

        assertThat(rewards.getOrDefault(BlockFixture.address(ALICE), Amount.ZERO))
                .isEqualTo(Amount.of(reward));
    }

    @Test
    void rewardsNeverRaiseTheSupplyAboveTheMaximum() {
        Voting.Staking staking = new Voting.Staking(Amount.of(1), 1, Amount.of(8));
        StakeStateFixture ledger = new StakeStateFixture(with(
                new Voting(1_000, 1, Voting.Stall.WAIT, staking, SPEC.voting().founders()),
                Amount.of(Amount.MAX_UNITS / 3)));
        ledger.pass(1);

        for (int block = 0; block < 3; block++) {
            assertThat(ledger.block(ledger.votes(ALICE))).isInstanceOf(LedgerTransition.Result.Moved.class);
        }

        assertThat(List.of(ledger.state().supply(), ledger.state().accounts().sum()))
                .containsOnly(Amount.MAX);
    }

    @Test
    void arbitersExcludeAValidatorInAStall() {
        KeyPair arbiter = BlockFixture.CAROL;
        Voting two = StakeStateFixture.SPEC.voting();
        Voting.Operators arbiters = new Voting.Operators(1, List.of(arbiter.publicKey()));
        NetworkSpec spec =
                with(new Voting(1_000, 1, Voting.Stall.OPERATOR, two.staking(), two.founders(), arbiters), Amount.ZERO);
        StakeStateFixture ledger = new StakeStateFixture(spec);
        Recovery.Content content = new Recovery.Content(
                spec.id(), spec.rulesId(), ledger.state().votes().finalised(), List.of(BOB.publicKey()));
        Payload exclusion = new Payload.GoOn(new Recovery(content, List.of(content.sign(arbiter))));
        ledger.skip(8);

        assertThat(ledger.send(ALICE, exclusion)).isEmpty();

        assertThat(ledger.state().votes().voters().keys()).containsExactly(ALICE.publicKey());
        assertThat(new StakeStateFixture(BlockFixture.SPEC).send(ALICE, exclusion))
                .as("without validators")
                .contains(Fault.STAKING_UNKNOWN);
    }

    @Test
    void aNetworkIsBusyUpToTheLastBlockInWhichAnAmountIsLocked() {
        Voting.Staking staking = new Voting.Staking(Amount.of(1), 10, Amount.ZERO);
        Voting voting =
                new Voting(1_000, 1, Voting.Stall.WAIT, staking, SPEC.voting().founders());
        StakeStateFixture ledger =
                new StakeStateFixture(with(voting, Amount.ZERO).with(new RuleSet(2, 60_000)));
        assertThat(ledger.send(ALICE, new Payload.Unstake(ALICE.publicKey(), Amount.of(100))))
                .isEmpty();
        assertThat(ledger.send(ALICE, new Payload.Notarisation(Hash.ZERO))).isEmpty();

        for (int height = 3; height <= 12; height++) {
            ledger.block(ledger.votes(ALICE));
        }

        assertThat(ActiveRules.of(ledger.state().accounts()).busy()).isEqualTo(Slot.of(11));
    }
}
