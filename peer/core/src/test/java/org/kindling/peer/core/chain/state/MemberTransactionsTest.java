package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;

/** A community with the administrators 1, 2 and 3, of whom two must approve critical changes. */
class MemberTransactionsTest {
    private static final List<KeyPair> ADMINS = Stream.of(1, 2, 3)
            .map(MemberTransactionsTest::key)
            .sorted(Comparator.comparing(KeyPair::publicKey))
            .toList();
    private static final KeyPair ANNA = key(10);
    private static final KeyPair BEN = key(11);
    private static final KeyPair INVITATION = key(20);
    private static final Height LAST = Height.of(50);
    private static final NetworkSpec SPEC = spec(MembershipRules.Access.COMMUNITY);

    private StateTrie state = Genesis.of(SPEC).state();
    private Height height = Height.of(1);

    private static KeyPair key(int number) {
        byte[] seed = new byte[KeyPair.SEED_SIZE];
        Arrays.fill(seed, (byte) number);
        return KeyPair.fromSeed(Bytes.wrap(seed));
    }

    private static NetworkSpec spec(MembershipRules.Access access) {
        NetworkSpec open = new NetworkSpec(
                "members",
                0,
                "kd",
                0,
                new NetworkSpec.Rules.Stake(),
                Amount.ZERO,
                Amount.ZERO,
                List.of(),
                new Voting(
                        1_000,
                        1,
                        Voting.Stall.WAIT,
                        Voting.Staking.SIMPLE,
                        List.of(new Voting.Founder(key(30).publicKey(), Amount.of(100)))));
        return open.with(new MembershipRules(
                access, Bytes.EMPTY, 2, ADMINS.stream().map(KeyPair::publicKey).toList()));
    }

    private static Grant grant(MemberRole role, int uses, KeyPair... approving) {
        Grant.Content content = new Grant.Content(SPEC.id(), INVITATION.publicKey(), role, uses, LAST, "");
        return new Grant(
                content,
                Stream.of(approving)
                        .sorted(Comparator.comparing(KeyPair::publicKey))
                        .map(content::sign)
                        .toList());
    }

    private Optional<Fault> join(KeyPair member, Grant grant) {
        return submit(member, new Payload.Join(Credential.of(grant, INVITATION, member.publicKey())));
    }

    private Optional<Fault> change(KeyPair member, Optional<MemberRole> role, long sequence, KeyPair... approving) {
        MemberChange.Content content = new MemberChange.Content(SPEC.id(), member.publicKey(), role, sequence);
        return submit(
                ADMINS.get(0),
                new Payload.ChangeMember(new MemberChange(
                        content,
                        Stream.of(approving)
                                .sorted(Comparator.comparing(KeyPair::publicKey))
                                .map(content::sign)
                                .toList())));
    }

    private Optional<Fault> submit(KeyPair sender, Payload payload) {
        long nonce = state.account(Address.of(sender.publicKey())).nonce();
        Transaction transaction = new TransactionBody(
                        SPEC.id(), 0, sender.publicKey(), nonce, Amount.ZERO, Height.of(1_000), payload)
                .sign(sender);
        StateTransition.Result result =
                new StateTransition(SPEC).apply(state, height, Address.of(key(30).publicKey()), List.of(transaction));
        if (result instanceof StateTransition.Result.Refused refused) {
            return Optional.of(refused.fault());
        }
        state = ((StateTransition.Result.Moved) result).state();
        return Optional.empty();
    }

    private Optional<MemberRole> role(PublicKey key) {
        return state.member(key).role();
    }

    @Test
    void foundersAreMembersFromTheStart() {
        assertThat(role(ADMINS.get(0).publicKey())).contains(MemberRole.ADMIN);
        assertThat(role(key(30).publicKey())).contains(MemberRole.VALIDATOR);
        assertThat(role(ANNA.publicKey())).isEmpty();
    }

    @Test
    void aStrangerWritesOnlyAfterJoining() {
        Payload record = new Payload.Inscription(Bytes.of((byte) 1));
        assertThat(submit(ANNA, record)).contains(Fault.NOT_A_MEMBER);

        assertThat(join(ANNA, grant(MemberRole.MEMBER, 1, ADMINS.get(0)))).isEmpty();

        assertThat(role(ANNA.publicKey())).contains(MemberRole.MEMBER);
        assertThat(submit(ANNA, record)).isEmpty();
    }

    @Test
    void anInvitationForOneAdmitsOne() {
        Grant grant = grant(MemberRole.MEMBER, 1, ADMINS.get(0));

        assertThat(join(ANNA, grant)).isEmpty();
        assertThat(join(ANNA, grant)).contains(Fault.ALREADY_A_MEMBER);
        assertThat(join(BEN, grant)).contains(Fault.INVITATION_USED_UP);
    }

    @Test
    void anInvitationExpires() {
        height = LAST.next();

        assertThat(join(ANNA, grant(MemberRole.MEMBER, 1, ADMINS.get(0)))).contains(Fault.INVITATION_EXPIRED);
    }

    @Test
    void aWithdrawnInvitationAdmitsNobody() {
        assertThat(change(INVITATION, Optional.empty(), 0, ADMINS.get(1))).isEmpty();

        assertThat(join(ANNA, grant(MemberRole.MEMBER, 9, ADMINS.get(0)))).contains(Fault.INVITATION_WITHDRAWN);
    }

    @Test
    void onlyAdministratorsInvite() {
        assertThat(join(ANNA, grant(MemberRole.MEMBER, 1, BEN))).contains(Fault.APPROVALS_MISSING);
        assertThat(join(ANNA, grant(MemberRole.ADMIN, 1, ADMINS.get(0)))).contains(Fault.APPROVALS_MISSING);
        assertThat(join(ANNA, grant(MemberRole.ADMIN, 1, ADMINS.get(0), ADMINS.get(1))))
                .isEmpty();
        assertThat(role(ANNA.publicKey())).contains(MemberRole.ADMIN);
    }

    @Test
    void aRemovedMemberCannotUseTheInvitationAgain() {
        Grant grant = grant(MemberRole.MEMBER, 9, ADMINS.get(0));
        assertThat(join(ANNA, grant)).isEmpty();

        assertThat(change(ANNA, Optional.empty(), 0, ADMINS.get(2))).isEmpty();

        assertThat(role(ANNA.publicKey())).isEmpty();
        assertThat(join(ANNA, grant)).contains(Fault.ALREADY_A_MEMBER);
    }

    @Test
    void aDecisionAppliesOnce() {
        assertThat(join(ANNA, grant(MemberRole.MEMBER, 1, ADMINS.get(0)))).isEmpty();
        assertThat(change(ANNA, Optional.empty(), 0, ADMINS.get(0))).isEmpty();
        assertThat(change(ANNA, Optional.of(MemberRole.MEMBER), 1, ADMINS.get(0)))
                .isEmpty();

        assertThat(change(ANNA, Optional.empty(), 0, ADMINS.get(0))).contains(Fault.MEMBER_CHANGED_SINCE);
        assertThat(role(ANNA.publicKey())).contains(MemberRole.MEMBER);
    }

    @Test
    void anAdministratorIsReplacedByTwoOthersButNeverTheLastTwo() {
        KeyPair lost = ADMINS.get(0);
        assertThat(change(lost, Optional.empty(), 0, ADMINS.get(1))).contains(Fault.APPROVALS_MISSING);
        assertThat(change(lost, Optional.empty(), 0, ADMINS.get(1), ADMINS.get(2)))
                .isEmpty();

        assertThat(change(ADMINS.get(1), Optional.empty(), 0, ADMINS.get(1), ADMINS.get(2)))
                .contains(Fault.ADMINS_TOO_FEW);
        assertThat(change(BEN, Optional.of(MemberRole.ADMIN), 0, ADMINS.get(1), ADMINS.get(2)))
                .isEmpty();
        assertThat(change(ADMINS.get(1), Optional.empty(), 0, BEN, ADMINS.get(2)))
                .isEmpty();
    }

    @Test
    void nobodyBuysAValidatorWhereTheyAreAppointed() {
        assertThat(submit(ADMINS.get(0), new Payload.Stake(ANNA.publicKey(), Amount.of(1))))
                .contains(Fault.STAKING_BY_APPOINTMENT);
    }
}
