package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StakeStateFixture;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.payload.StakingRules;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TwoVotes;

final class StakeTransferTest {
    private final StakeStateFixture ledger = new StakeStateFixture();

    @AfterEach
    void assertThatBalancesSumUpToTheSupply() {
        assertThat(ledger.state().accounts().sum()).isEqualTo(ledger.state().supply());
    }

    @Test
    void stakingMovesUnitsFromTheOwnerToTheValidatorsStake() {
        ledger.block(ledger.order(CAROL, new Payload.Stake(ALICE.publicKey(), Amount.of(500))));

        assertThat(balance(CAROL)).isEqualTo(1_000_000 - 500 - 10);
        assertThat(staked(CAROL, ALICE)).isEqualTo(500);
        assertThat(ledger.state().votes().stakeOf(ALICE.publicKey())).isEqualTo(1_500);
    }

    @Test
    void unstakedUnitsCanBeWithdrawnAfterTheLockPeriod() {
        ledger.block(ledger.order(CAROL, new Payload.Stake(ALICE.publicKey(), Amount.of(500))));
        Height at = ledger.next();
        ledger.block(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(400))));
        Payload withdrawal = new Payload.Withdrawal(ALICE.publicKey(), at, Amount.of(400));
        assertThat(ledger.state().votes().stakeOf(ALICE.publicKey())).isEqualTo(1_100);

        assertThat(fault(ledger.order(CAROL, withdrawal))).contains(Fault.STAKE_LOCKED);
        ledger.pass(StakeStateFixture.LOCKED);
        ledger.block(ledger.order(CAROL, withdrawal));

        assertThat(balance(CAROL)).isEqualTo(1_000_000 - 100 - 3 * 10);
        assertThat(fault(ledger.order(CAROL, withdrawal))).contains(Fault.STAKE_LOCKED);
    }

    @Test
    void unstakingIsLimitedToTheStakeAndLeavesNoDust() {
        ledger.block(ledger.order(CAROL, new Payload.Stake(ALICE.publicKey(), Amount.of(500))));

        assertThat(fault(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(501)))))
                .contains(Fault.STAKE_TOO_LOW);
        assertThat(fault(ledger.order(CAROL, new Payload.Unstake(BOB.publicKey(), Amount.of(1)))))
                .contains(Fault.STAKE_TOO_LOW);
        assertThat(fault(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(450)))))
                .contains(Fault.STAKE_TOO_SMALL);
        assertThat(fault(ledger.order(CAROL, new Payload.Stake(BOB.publicKey(), Amount.of(99)))))
                .contains(Fault.STAKE_TOO_SMALL);
    }

    @Test
    void slashingRemovesAValidatorAndHalfOfAllItsStakes() {
        ledger.block(ledger.order(CAROL, new Payload.Stake(ALICE.publicKey(), Amount.of(501))));
        Height at = ledger.next();
        ledger.block(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(501))));

        ledger.block(new BlockVotes(List.of(), List.of(StakeStateFixture.guilt(ALICE))));
        ledger.pass(StakeStateFixture.LOCKED);

        assertThat(ledger.state().votes().stakeOf(ALICE.publicKey())).isZero();
        assertThat(fault(ledger.order(BOB, new Payload.Stake(ALICE.publicKey(), Amount.of(500)))))
                .contains(Fault.VALIDATOR_GUILTY);
        assertThat(fault(ledger.order(CAROL, new Payload.Withdrawal(ALICE.publicKey(), at, Amount.of(501)))))
                .contains(Fault.STAKE_NOT_DUE);
        long supply = ledger.state().supply().units();
        ledger.block(ledger.order(CAROL, new Payload.Withdrawal(ALICE.publicKey(), at, Amount.of(251))));
        assertThat(balance(CAROL)).isEqualTo(1_000_000 - 250 - 3 * 10);
        assertThat(ledger.state().supply().units()).isEqualTo(supply + 50 - 250);
    }

    /**
     * Any account can pay to any address. If that changed a stake, unstaking such a payment would reduce the stake of
     * the validator.
     */
    @Test
    void aPaymentToAStakeAddressIsNoStake() {
        Address bond = Bond.of(address(CAROL), ALICE.publicKey());
        ledger.block(ledger.order(CAROL, Payload.Transfer.to(bond, Amount.of(600))));
        assertThat(fault(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(600)))))
                .contains(Fault.STAKE_TOO_LOW);

        ledger.block(ledger.order(CAROL, new Payload.Stake(ALICE.publicKey(), Amount.of(500))));
        Height at = ledger.next();
        ledger.block(ledger.order(CAROL, new Payload.Unstake(ALICE.publicKey(), Amount.of(500))));
        Address leaving = Bond.leaving(address(CAROL), ALICE.publicKey(), at);
        ledger.block(ledger.order(BOB, Payload.Transfer.to(leaving, Amount.of(1))));
        ledger.pass(StakeStateFixture.LOCKED);

        assertThat(fault(ledger.order(CAROL, new Payload.Withdrawal(ALICE.publicKey(), at, Amount.of(500)))))
                .isEmpty();
        assertThat(ledger.state().votes().stakeOf(ALICE.publicKey())).isEqualTo(1_000);
    }

    @Test
    void aWithdrawalWithTheMaximumHeightIsRefused() {
        Payload withdrawal = new Payload.Withdrawal(ALICE.publicKey(), Height.of(ExactNumber.MAX), Amount.of(1));

        assertThat(fault(ledger.order(CAROL, withdrawal))).contains(Fault.STAKE_LOCKED);
        assertThat(new PayloadRules(BlockFixture.SPEC)
                        .fault(address -> Account.EMPTY, BlockFixture.order(ALICE, 0, 10, withdrawal), Height.of(1)))
                .contains(Fault.STAKING_UNKNOWN);
    }

    @Test
    void guiltCanBeProvenOnlyOnce() {
        BlockVotes proof = new BlockVotes(List.of(), List.of(StakeStateFixture.guilt(ALICE)));
        ledger.block(proof);

        assertThat(fault(ledger.block(proof))).contains(Fault.BLOCK_GUILT);
    }

    @Test
    void stakingNeedsANetworkWithVotes() {
        Transaction stake = BlockFixture.order(ALICE, 0, 10, new Payload.Stake(ALICE.publicKey(), Amount.of(5)));

        StateTransition.Result result = new StateTransition(BlockFixture.SPEC)
                .apply(Genesis.of(BlockFixture.SPEC).state(), Height.of(1), BlockFixture.MINER, List.of(stake));

        assertThat(result).isEqualTo(new StateTransition.Result.Refused(stake.id(), Fault.STAKING_UNKNOWN));
    }

    @Test
    void aWithdrawalIsValidOnceMoreThanTheLockedBlocksHavePassed() {
        Height at = ledger.next();
        ledger.block(ledger.order(ALICE, new Payload.Unstake(ALICE.publicKey(), Amount.of(400))));
        Transaction withdrawal = ledger.order(ALICE, new Payload.Withdrawal(ALICE.publicKey(), at, Amount.of(400)));

        ledger.pass(StakeStateFixture.LOCKED - 1);
        assertThat(fault(withdrawal)).contains(Fault.STAKE_LOCKED);
        ledger.pass(1);
        assertThat(fault(withdrawal)).isEmpty();
        assertThat(new StakingRules(StakeStateFixture.SPEC).firstFree(at)).isEqualTo(ledger.next());
    }

    @Test
    void eachVoteForTheLatestCheckpointEarnsTheRewardAndTheProducerAnEighth() {
        ledger.pass(1);
        BlockVotes late = ledger.votes(BOB);
        ledger.pass(1);

        ledger.block(late);
        assertThat(balance(BOB)).isEqualTo(1_000_000);
        ledger.block(ledger.votes(ALICE, BOB));

        assertThat(List.of(balance(ALICE), balance(BOB))).containsOnly(1_000_008L);
        assertThat(ledger.state().accounts().account(BlockFixture.MINER).balance())
                .isEqualTo(Amount.of(4 * 50 + 2));
    }

    @Test
    void guiltInAnotherNetworkIsNoGuiltHere() {
        TwoVotes foreign = StakeStateFixture.guilt(BlockFixture.SPEC, ALICE);

        assertThat(fault(ledger.block(new BlockVotes(List.of(), List.of(foreign)))))
                .contains(Fault.BLOCK_GUILT);
    }

    private Optional<Fault> fault(Transaction transaction) {
        return new PayloadRules(StakeStateFixture.SPEC).fault(ledger.state().accounts(), transaction, ledger.next());
    }

    private static Optional<Fault> fault(LedgerTransition.Result result) {
        return result.fold(state -> Optional.empty(), Optional::of);
    }

    private long balance(KeyPair owner) {
        return ledger.state().accounts().account(address(owner)).balance().units();
    }

    private long staked(KeyPair owner, KeyPair validator) {
        return ledger.state()
                .accounts()
                .account(Bond.of(address(owner), validator.publicKey()))
                .nonce();
    }
}
