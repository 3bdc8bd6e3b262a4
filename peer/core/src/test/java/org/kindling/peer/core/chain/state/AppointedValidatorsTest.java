package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.mempool.ClubFixture.ADMIN;
import static org.kindling.peer.core.mempool.ClubFixture.DEPUTY;
import static org.kindling.peer.core.mempool.ClubFixture.VALIDATOR;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeStateFixture;
import org.kindling.peer.core.mempool.ClubFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** Roles and stakes of validators in a community, whose founding validator has a stake of 1,000. */
final class AppointedValidatorsTest {
    private static final KeyPair ANNA = BlockFixture.key("anna");
    private static final NetworkSpec FIRST_RULES =
            ClubFixture.voting(MembershipRules.Access.COMMUNITY).spec();
    private static final int STALL_SLOTS = 8;

    private NetworkSpec spec = FIRST_RULES.with(new RuleSet(2, 0));
    private StakeStateFixture ledger = new StakeStateFixture(spec);

    private void restart(NetworkSpec other) {
        spec = other;
        ledger = new StakeStateFixture(other);
    }

    private MemberEntry member(KeyPair key) {
        return ledger.state().accounts().member(key.publicKey());
    }

    private long stake(KeyPair key) {
        return ledger.state().votes().stakeOf(key.publicKey());
    }

    private Payload change(KeyPair key, MemberRole role) {
        MemberChange.Content content = new MemberChange.Content(
                spec.id(), key.publicKey(), Optional.of(role), member(key).sequence());
        return new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(ADMIN))));
    }

    private Payload join(MemberRole role) {
        KeyPair invitation = BlockFixture.key("invitation");
        Grant.Content content = new Grant.Content(spec.id(), invitation.publicKey(), role, 1, Height.of(100), "");
        return new Payload.Join(
                Credential.of(new Grant(content, List.of(content.sign(ADMIN))), invitation, ANNA.publicKey()));
    }

    private Optional<Fault> appoint(KeyPair key, MemberRole role) {
        return ledger.send(ADMIN, change(key, role));
    }

    private void proveGuilty(KeyPair key) {
        ledger.block(new BlockVotes(List.of(), List.of(StakeStateFixture.guilt(spec, key))));
    }

    /** Makes Anna a second validator, whose votes count. */
    private void seatAnna(MemberRole role) {
        assertThat(appoint(ANNA, role)).isEmpty();
        if (ledger.state().accounts().isAwaited(ANNA.publicKey())) {
            assertThat(ledger.send(ANNA, new PayloadV2.Ready())).isEmpty();
        }
        for (int block = 0; block < 3; block++) {
            ledger.block(ledger.votes(VALIDATOR));
        }
        assertThat(ledger.state().votes().mayVote(ANNA.publicKey())).isTrue();
    }

    private void excludeAnna(KeyPair signer) {
        Recovery.Content content = new Recovery.Content(
                spec.id(), spec.rulesId(), ledger.state().votes().finalised(), List.of(ANNA.publicKey()));
        assertThat(ledger.send(signer, new Payload.GoOn(new Recovery(content, List.of(content.sign(signer))))))
                .isEmpty();
    }

    @Test
    void underVersionOneAnAppointedValidatorHasTheStakeOfTheFounderUntilItIsRemoved() {
        restart(FIRST_RULES);

        assertThat(ledger.send(ANNA, join(MemberRole.VALIDATOR))).isEmpty();
        assertThat(stake(ANNA)).isEqualTo(1_000);
        assertThat(appoint(ANNA, MemberRole.MEMBER)).isEmpty();
        assertThat(stake(ANNA)).isZero();
    }

    @Test
    void underVersionTwoItHasThatStakeFromItsSignOfLifeOn() {
        assertThat(appoint(ANNA, MemberRole.VALIDATOR)).isEmpty();
        assertThat(stake(ANNA)).isZero();

        assertThat(ledger.send(ANNA, new PayloadV2.Ready())).isEmpty();
        assertThat(stake(ANNA)).isEqualTo(1_000);
        assertThat(appoint(ANNA, MemberRole.VALIDATOR_ADMIN)).isEmpty();
        assertThat(stake(ANNA)).isEqualTo(1_000);
        assertThat(appoint(ANNA, MemberRole.ADMIN)).isEmpty();
        assertThat(stake(ANNA)).isZero();
    }

    @Test
    void aSignOfLifeAfterTheRemovalIsTooLate() {
        assertThat(appoint(ANNA, MemberRole.VALIDATOR)).isEmpty();
        assertThat(appoint(ANNA, MemberRole.MEMBER)).isEmpty();

        assertThat(ledger.send(ANNA, new PayloadV2.Ready())).contains(Fault.NOT_AWAITED);
        assertThat(ledger.state().votes().isChanging()).isFalse();
    }

    @Test
    void aGuiltyKeyStaysAMemberButNeverGetsAStakeAgain() {
        assertThat(appoint(ANNA, MemberRole.VALIDATOR)).isEmpty();
        proveGuilty(ANNA);

        assertThat(ledger.send(ANNA, new PayloadV2.Ready())).contains(Fault.NOT_AWAITED);
        assertThat(appoint(ANNA, MemberRole.MEMBER)).isEmpty();
        assertThat(appoint(ANNA, MemberRole.VALIDATOR)).contains(Fault.VALIDATOR_GUILTY);
    }

    @ParameterizedTest
    @CsvSource({"1, ADMIN", "2, VALIDATOR_ADMIN"})
    void aFounderHasBothRolesFromVersionTwoOn(int version, MemberRole role) {
        restart(FIRST_RULES
                .with(new MembershipRules(
                        MembershipRules.Access.COMMUNITY, Bytes.EMPTY, 1, List.of(VALIDATOR.publicKey())))
                .with(new RuleSet(version, 0)));

        assertThat(member(VALIDATOR).role()).contains(role);
    }

    @Test
    void anInvitationToBothRolesNeedsVersionTwo() {
        assertThat(ledger.send(ANNA, join(MemberRole.VALIDATOR_ADMIN))).isEmpty();
        restart(FIRST_RULES);
        assertThat(ledger.send(ANNA, join(MemberRole.VALIDATOR_ADMIN))).contains(Fault.RULES_TOO_OLD);
    }

    @ParameterizedTest
    @CsvSource({"VALIDATOR, MEMBER", "VALIDATOR_ADMIN, ADMIN"})
    void anAdministratorExcludesAValidatorInAStallWhichCountsAsAChangeOfItsRole(MemberRole role, MemberRole left) {
        seatAnna(role);
        excludeAnna(DEPUTY);
        assertThat(member(ANNA)).as("before the stall").isEqualTo(new MemberEntry(Optional.of(role), 1));

        ledger.skip(STALL_SLOTS);
        excludeAnna(VALIDATOR);
        assertThat(stake(ANNA)).as("signed by no administrator").isEqualTo(1_000);
        excludeAnna(DEPUTY);

        assertThat(ledger.state().votes().voters().keys()).containsExactly(VALIDATOR.publicKey());
        assertThat(member(ANNA)).isEqualTo(new MemberEntry(Optional.of(left), 2));
    }

    @Test
    void underVersionOneAnExclusionByAdministratorsHasNoEffect() {
        restart(FIRST_RULES);
        seatAnna(MemberRole.VALIDATOR);
        ledger.skip(STALL_SLOTS);

        excludeAnna(DEPUTY);

        assertThat(stake(ANNA)).isEqualTo(1_000);
    }

    @Test
    void aNetworkWithoutMembersRefusesJoinsAndDecisions() {
        restart(StakeStateFixture.SPEC);

        assertThat(ledger.send(ANNA, join(MemberRole.MEMBER))).contains(Fault.MEMBERSHIP_UNKNOWN);
        assertThat(appoint(ANNA, MemberRole.MEMBER)).contains(Fault.MEMBERSHIP_UNKNOWN);
    }

    @Test
    void aBlockTakesOnlyWhatIsValidAfterItsEarlierTransactions() {
        StakesInBlock block = assembling(10);
        Transaction join = ledger.order(ANNA, join(MemberRole.MEMBER));

        assertThat(block.take(join)).isTrue();

        assertThat(block.fault(join)).contains(Fault.ALREADY_A_MEMBER);
        assertThat(block.take(join)).isFalse();
    }

    @Test
    void aBlockChangesNoMoreStakesThanMayWait() {
        restart(FIRST_RULES);
        StakesInBlock block = assembling(1);

        assertThat(block.take(ledger.order(ADMIN, change(BlockFixture.BOB, MemberRole.VALIDATOR))))
                .isTrue();

        assertThat(block.take(ledger.order(ADMIN, change(BlockFixture.CAROL, MemberRole.VALIDATOR))))
                .isFalse();
        assertThat(block.take(ledger.order(ANNA, join(MemberRole.VALIDATOR)))).isFalse();
        assertThat(block.take(ledger.order(ANNA, join(MemberRole.MEMBER)))).isTrue();
    }

    private StakesInBlock assembling(int changesMax) {
        return new StakesInBlock(new PayloadRules(spec), ledger.state().accounts(), ledger.next(), changesMax);
    }
}
