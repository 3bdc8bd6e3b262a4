package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.entry.StoredBytes;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.membership.RenewedSecret;

/** A private network under version 2, where either of two administrators decides alone. Anna has 1,000 units. */
class SecondRulesTest {
    private static final KeyPair FIRST = BlockFixture.key("first administrator");
    private static final KeyPair SECOND = BlockFixture.key("second administrator");
    private static final KeyPair ANNA = BlockFixture.key("anna");
    private static final KeyPair BEN = BlockFixture.key("ben");
    private static final KeyPair CLEO = BlockFixture.key("cleo");
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Payload PAYMENT = Payload.Transfer.to(Address.of(CLEO.publicKey()), Amount.of(1));
    private static final NetworkSpec FIRST_RULES = new NetworkSpec(
                    "second",
                    20_000 * DAY,
                    "kd",
                    0,
                    new NetworkSpec.Rules.Stake(),
                    Amount.ZERO,
                    Amount.ZERO,
                    List.of(new NetworkSpec.Allocation(Address.of(ANNA.publicKey()), Amount.of(1_000))),
                    new Voting(
                            1_000,
                            1,
                            Voting.Stall.WAIT,
                            Voting.Staking.SIMPLE,
                            List.of(new Voting.Founder(
                                    BlockFixture.key("validator").publicKey(), Amount.of(100)))))
            .with(new MembershipRules(MembershipRules.Access.PRIVATE, Hash.ZERO.bytes(), 1, keysOf(FIRST, SECOND)));

    private NetworkSpec spec = FIRST_RULES.with(new RuleSet(2, 0, RuleSet.QUOTA_BYTES_MIN));
    private StateTrie state = Genesis.of(spec).state();
    private long now = spec.genesisTimeMillis() + 3 * DAY;
    private Height expiry = Height.of(1_000);
    private Amount fee = Amount.ZERO;

    private static List<PublicKey> keysOf(KeyPair... keys) {
        return Stream.of(keys).map(KeyPair::publicKey).sorted().toList();
    }

    private TransactionBody body(KeyPair sender, Payload payload, Optional<Signers> signers) {
        return new TransactionBody(
                spec.id(),
                0,
                sender.publicKey(),
                state.account(Address.of(sender.publicKey())).nonce(),
                fee,
                expiry,
                payload,
                signers);
    }

    private Optional<Fault> send(KeyPair sender, Payload payload) {
        return apply(body(sender, payload, Optional.empty()).sign(sender));
    }

    private Optional<Fault> sendForAnna(Signers signers, Payload payload, KeyPair... signing) {
        PartlySigned signed = new PartlySigned(body(ANNA, payload, Optional.of(signers)), List.of());
        for (KeyPair key : signing) {
            signed = signed.signedBy(key);
        }
        return apply(signed.complete());
    }

    private Optional<Fault> apply(Transaction transaction) {
        StateTrie opened = ActiveRules.of(state).opened(spec, state, now);
        StateTransition.Result result = new StateTransition(spec)
                .apply(opened, Height.of(1), Address.of(CLEO.publicKey()), List.of(transaction));
        if (result instanceof StateTransition.Result.Refused refused) {
            return Optional.of(refused.fault());
        }
        state = ((StateTransition.Result.Moved) result).state();
        return Optional.empty();
    }

    private static Payload setKeys(Signers signers, long recoveryMillis) {
        return new PayloadV2.SetKeys(new AccountKeys(signers, recoveryMillis));
    }

    private Optional<Fault> recoverForBen(KeyPair admin, long sequence) {
        KeyRecovery.Content content =
                new KeyRecovery.Content(spec.id(), ANNA.publicKey(), sequence, Signers.of(BEN.publicKey()));
        return send(admin, new PayloadV2.RecoverKeys(new KeyRecovery(content, List.of(content.sign(admin)))));
    }

    private Optional<Fault> decide(KeyPair admin, KeyPair member, Optional<MemberRole> role, boolean isNotice) {
        MemberEntry status = state.member(member.publicKey());
        MemberChange.Content content =
                new MemberChange.Content(spec.id(), member.publicKey(), role, status.sequence(), isNotice);
        return send(admin, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin)))));
    }

    private Optional<Fault> remove(KeyPair admin, KeyPair member) {
        return decide(admin, member, Optional.empty(), /* isNotice= */ false);
    }

    private Optional<Fault> appoint(KeyPair admin, KeyPair member, MemberRole role) {
        return decide(admin, member, Optional.of(role), /* isNotice= */ false);
    }

    private Optional<Fault> giveNotice(KeyPair admin, KeyPair other) {
        return decide(admin, other, Optional.of(MemberRole.ADMIN), /* isNotice= */ true);
    }

    @Test
    void onlyThePresentSignersUseAnAccountWhoseAddressStays() {
        Signers both = new Signers(2, keysOf(BEN, CLEO));
        assertThat(send(ANNA, setKeys(both, 0))).isEmpty();

        assertThat(send(ANNA, PAYMENT)).contains(Fault.WRONG_SIGNERS);
        assertThat(sendForAnna(new Signers(1, both.keys()), PAYMENT, BEN)).contains(Fault.WRONG_SIGNERS);
        assertThat(sendForAnna(both, PAYMENT, BEN, CLEO)).isEmpty();
        assertThat(state.account(Address.of(ANNA.publicKey())).balance()).isEqualTo(Amount.of(999));

        assertThat(sendForAnna(both, setKeys(Signers.of(ANNA.publicKey()), 0), BEN, CLEO))
                .isEmpty();
        assertThat(sendForAnna(both, PAYMENT, BEN, CLEO)).contains(Fault.WRONG_SIGNERS);
        assertThat(send(ANNA, PAYMENT)).isEmpty();
    }

    @Test
    void otherKeysCannotNameThemselvesAsSigners() {
        assertThat(sendForAnna(Signers.of(BEN.publicKey()), PAYMENT, BEN)).contains(Fault.WRONG_SIGNERS);
    }

    @Test
    void administratorsRecoverAnAccountOnlyIfChosenAndAfterTheDelay() {
        Signers ben = Signers.of(BEN.publicKey());
        assertThat(recoverForBen(FIRST, 0)).contains(Fault.RECOVERY_NOT_CHOSEN);
        assertThat(send(ANNA, setKeys(Signers.of(ANNA.publicKey()), DAY))).isEmpty();
        assertThat(recoverForBen(BEN, 1)).contains(Fault.APPROVALS_MISSING);
        assertThat(recoverForBen(FIRST, 1)).isEmpty();

        now += DAY - 1_000;
        assertThat(sendForAnna(ben, PAYMENT, BEN)).contains(Fault.WRONG_SIGNERS);
        now += 1_000;
        assertThat(send(ANNA, PAYMENT)).contains(Fault.WRONG_SIGNERS);
        assertThat(sendForAnna(ben, PAYMENT, BEN)).isEmpty();
    }

    @Test
    void anObjectionEndsARecoveryForGood() {
        Payload keep = setKeys(Signers.of(ANNA.publicKey()), DAY);
        assertThat(send(ANNA, keep)).isEmpty();
        assertThat(recoverForBen(FIRST, 1)).isEmpty();
        assertThat(send(ANNA, keep)).isEmpty();

        now += 2 * DAY;
        assertThat(recoverForBen(FIRST, 1)).contains(Fault.KEYS_CHANGED_SINCE);
        assertThat(sendForAnna(Signers.of(BEN.publicKey()), PAYMENT, BEN)).contains(Fault.WRONG_SIGNERS);
        assertThat(send(ANNA, PAYMENT)).isEmpty();
    }

    @Test
    void aPaymentExpiresByTime() {
        expiry = Height.of(now);
        assertThat(send(ANNA, PAYMENT)).isEmpty();

        now += 1_000;
        assertThat(send(ANNA, PAYMENT)).contains(Fault.TRANSACTION_EXPIRED);
    }

    @Test
    void aQuotaLimitsFreeBytesForOneDayAndAllStrangersShareOne() {
        Payload record = new Payload.Inscription(Bytes.wrap(new byte[40_000]));
        assertThat(appoint(FIRST, ANNA, MemberRole.MEMBER)).isEmpty();
        assertThat(send(ANNA, record)).isEmpty();
        assertThat(send(ANNA, record)).contains(Fault.QUOTA_USED_UP);
        assertThat(send(BEN, record)).isEmpty();
        assertThat(send(CLEO, record)).contains(Fault.QUOTA_USED_UP);

        fee = Amount.of(40);
        assertThat(send(ANNA, record)).isEmpty();
        fee = Amount.ZERO;
        now += DAY;
        assertThat(send(ANNA, record)).isEmpty();
    }

    @Test
    void aStolenKeyRemovesTheOtherAdministratorOnlyTwoDaysAfterANoticeWithoutObjection() {
        assertThat(remove(FIRST, SECOND)).contains(Fault.NOTICE_NEEDED);
        assertThat(giveNotice(FIRST, SECOND)).isEmpty();
        now += 2 * DAY - 1_000;
        assertThat(remove(FIRST, SECOND)).contains(Fault.NOTICE_NEEDED);
        assertThat(appoint(SECOND, SECOND, MemberRole.ADMIN)).isEmpty();
        now += DAY;
        assertThat(remove(FIRST, SECOND)).contains(Fault.NOTICE_NEEDED);

        assertThat(giveNotice(FIRST, SECOND)).isEmpty();
        now += 2 * DAY;
        assertThat(remove(FIRST, SECOND)).isEmpty();
    }

    @Test
    void anAdministratorThatAThiefHasAppointedIsRemovedAtOnce() {
        assertThat(appoint(FIRST, BEN, MemberRole.ADMIN)).isEmpty();

        assertThat(remove(SECOND, BEN)).isEmpty();
    }

    @Test
    void aValidatorIsAwaitedUntilItsSignOfLifeAndStaysAnAdministrator() {
        assertThat(send(FIRST, new PayloadV2.Ready())).contains(Fault.NOT_AWAITED);
        assertThat(appoint(SECOND, FIRST, MemberRole.VALIDATOR_ADMIN)).isEmpty();
        assertThat(state.isAwaited(FIRST.publicKey())).isTrue();

        assertThat(send(FIRST, new PayloadV2.Ready())).isEmpty();

        assertThat(state.isAwaited(FIRST.publicKey())).isFalse();
        assertThat(appoint(FIRST, BEN, MemberRole.MEMBER)).isEmpty();
    }

    @Test
    void onlyAdministratorsRenewTheSecret() {
        NetworkSecret secret = new NetworkSecret(BEN.seed());
        assertThat(send(ANNA, new PayloadV2.RenewSecret(secret))).contains(Fault.APPROVALS_MISSING);
        assertThat(send(FIRST, new PayloadV2.RenewSecret(secret))).isEmpty();

        assertThat(state.renewedSecret()).contains(new RenewedSecret(1, secret));
    }

    @Test
    void versionOneKnowsNoneOfIt() {
        spec = FIRST_RULES;
        state = Genesis.of(spec).state();
        Payload withReference = new Payload.Transfer(((Payload.Transfer) PAYMENT).payments(), Optional.of("rent"));

        assertThat(List.of(
                        send(ANNA, withReference),
                        send(ANNA, setKeys(Signers.of(BEN.publicKey()), 0)),
                        sendForAnna(Signers.of(ANNA.publicKey()), PAYMENT, ANNA),
                        send(FIRST, new PayloadV2.RenewSecret(new NetworkSecret(BEN.seed()))),
                        appoint(FIRST, BEN, MemberRole.VALIDATOR_ADMIN),
                        giveNotice(FIRST, SECOND)))
                .containsOnly(Optional.of(Fault.RULES_TOO_OLD));
    }

    @Test
    void anAdministratorIsProtectedFromItsSecondDayOnButMayResign() {
        assertThat(appoint(FIRST, BEN, MemberRole.ADMIN)).isEmpty();
        assertThat(appoint(FIRST, CLEO, MemberRole.ADMIN)).isEmpty();

        now += 2 * DAY - 1_000;
        assertThat(remove(SECOND, CLEO)).isEmpty();
        now += 1_000;
        assertThat(remove(SECOND, BEN)).contains(Fault.NOTICE_NEEDED);
        assertThat(remove(BEN, BEN)).isEmpty();
    }

    @Test
    void aDecisionThatChangesNothingIsRefused() {
        assertThat(appoint(FIRST, ANNA, MemberRole.MEMBER)).isEmpty();
        assertThat(giveNotice(FIRST, SECOND)).isEmpty();

        assertThat(List.of(
                        appoint(FIRST, ANNA, MemberRole.MEMBER),
                        giveNotice(FIRST, SECOND),
                        giveNotice(FIRST, ANNA),
                        decide(FIRST, ANNA, Optional.of(MemberRole.MEMBER), /* isNotice= */ true)))
                .containsOnly(Optional.of(Fault.MEMBER_CHANGED_SINCE));
    }

    @Test
    void onlyAnAdministratorRenamesAndOnlyAKeyWithARole() {
        Transaction first = body(FIRST, new PayloadV2.Rename(SECOND.publicKey(), "Anna"), Optional.empty())
                .sign(FIRST);
        assertThat(send(ANNA, first.body().payload())).contains(Fault.APPROVALS_MISSING);
        assertThat(send(FIRST, new PayloadV2.Rename(ANNA.publicKey(), "Anna"))).contains(Fault.NOT_A_MEMBER);
        assertThat(state.isLatestName(SECOND.publicKey(), Hash.ZERO))
                .as("any name before a rename")
                .isTrue();

        assertThat(apply(first)).isEmpty();
        assertThat(state.isLatestName(SECOND.publicKey(), first.id())).isTrue();
        assertThat(send(SECOND, new PayloadV2.Rename(SECOND.publicKey(), "Ben")))
                .isEmpty();
        assertThat(state.isLatestName(SECOND.publicKey(), first.id())).isFalse();
    }

    @Test
    void aSecretNeedsAPrivateNetworkAndARecoveryNeedsMembers() {
        spec = spec.with(new RuleSet(2, 0)).with(MembershipRules.OPEN);
        state = Genesis.of(spec).state();

        assertThat(send(FIRST, new PayloadV2.RenewSecret(new NetworkSecret(BEN.seed()))))
                .contains(Fault.NOT_PRIVATE);
        assertThat(send(ANNA, setKeys(Signers.of(BEN.publicKey()), 1))).contains(Fault.MEMBERSHIP_UNKNOWN);
        assertThat(send(ANNA, setKeys(Signers.of(BEN.publicKey()), 0))).isEmpty();
    }

    @Test
    void theKeysOfAnAccountShowARecoveryUntilItIsDueAndKeepItsSignersAfterwards() {
        Address account = Address.of(ANNA.publicKey());
        AccountKeys own = new AccountKeys(Signers.of(ANNA.publicKey()), DAY);
        Signers ben = Signers.of(BEN.publicKey());
        assertThat(state.hasKeyChanges()).isFalse();
        assertThat(send(ANNA, new PayloadV2.SetKeys(own))).isEmpty();
        assertThat(state.keys(account)).contains(new KeyStatus(ANNA.publicKey(), own, 1, Optional.empty()));
        assertThat(recoverForBen(FIRST, 1)).isEmpty();
        assertThat(state.keys(account))
                .contains(new KeyStatus(ANNA.publicKey(), own, 2, Optional.of(new KeyStatus.Pending(ben, now + DAY))));

        now += DAY;
        assertThat(recoverForBen(FIRST, 2)).isEmpty();

        assertThat(state.keys(account).orElseThrow().keys()).isEqualTo(new AccountKeys(ben, DAY));
    }

    /** Otherwise peers that clear different entries would have different state roots. */
    @Test
    void earlierSignersLeaveNoEntryBehind() {
        Address account = Address.of(ANNA.publicKey());
        Signers five = new Signers(1, keysOf(ANNA, BEN, CLEO, FIRST, SECOND));
        assertThat(send(ANNA, setKeys(five, DAY))).isEmpty();
        assertThat(recoverForBen(FIRST, 1)).isEmpty();

        assertThat(sendForAnna(five, setKeys(Signers.of(ANNA.publicKey()), 0), ANNA))
                .isEmpty();

        List<Address> words = IntStream.range(0, 30)
                .mapToObj(word -> EntryKind.SIGNERS.at(account, word))
                .toList();
        assertThat(words.stream().filter(word -> state.number(word) > 0))
                .as("the length, and 33 bytes in words of six")
                .containsExactlyElementsOf(words.subList(0, 7))
                .containsExactlyElementsOf(
                        StoredBytes.addresses(state, words::get).toList());
        assertThat(StoredBytes.addresses(state, word -> EntryKind.NEXT_SIGNERS.at(account, word)))
                .as("only the length of the signers of a recovery")
                .hasSize(1);
    }

    @Test
    void aKeyThatNoLongerSignsForItsAccountStillAdministersWithoutAFee() {
        assertThat(send(FIRST, setKeys(Signers.of(BEN.publicKey()), 0))).isEmpty();
        assertThat(send(ANNA, setKeys(Signers.of(BEN.publicKey()), 0))).isEmpty();
        Recovery.Content content =
                new Recovery.Content(spec.id(), 0, new Checkpoint(Slot.GENESIS, Hash.ZERO), List.of(CLEO.publicKey()));
        Payload exclusion = new Payload.GoOn(new Recovery(content, List.of(content.sign(FIRST))));

        assertThat(appoint(FIRST, BEN, MemberRole.MEMBER)).isEmpty();
        assertThat(send(FIRST, exclusion)).isEmpty();
        assertThat(send(ANNA, exclusion)).as("sent by no administrator").contains(Fault.WRONG_SIGNERS);
        fee = Amount.of(1);
        assertThat(appoint(FIRST, CLEO, MemberRole.MEMBER)).contains(Fault.WRONG_SIGNERS);
    }

    @Test
    void aQuotaCanBeUsedToItsLastByteAndAdministrationNeedsNone() {
        Transaction first = inscription(40_000);
        assertThat(apply(first)).isEmpty();
        long left = RuleSet.QUOTA_BYTES_MIN - first.sizeBytes();
        assertThat(Quota.left(state, FIRST.publicKey())).hasValue(left);
        int fitting = (int) left - (inscription(20_000).sizeBytes() - 20_000);

        assertThat(apply(inscription(fitting + 1))).contains(Fault.QUOTA_USED_UP);
        assertThat(apply(inscription(fitting))).isEmpty();
        assertThat(appoint(FIRST, BEN, MemberRole.MEMBER)).isEmpty();
        assertThat(state.usedBytes(FIRST.publicKey())).isEqualTo(RuleSet.QUOTA_BYTES_MIN);
    }

    @Test
    void aUnitForEachStartedKibExemptsFromTheQuota() {
        fee = Amount.of(2);
        int fitting = 2_048 - (inscription(1_500).sizeBytes() - 1_500);

        assertThat(Quota.charge(state, inscription(fitting))).isZero();
        assertThat(Quota.charge(state, inscription(fitting + 1))).isEqualTo(2_049);
        assertThat(Quota.left(Genesis.of(FIRST_RULES).state(), FIRST.publicKey()))
                .isEmpty();
    }

    private Transaction inscription(int bytes) {
        return body(FIRST, new Payload.Inscription(Bytes.wrap(new byte[bytes])), Optional.empty())
                .sign(FIRST);
    }
}
