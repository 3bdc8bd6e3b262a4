package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;
import static org.kindling.protocol.ledger.Payload.Answer.Action.DECLINE;
import static org.kindling.protocol.ledger.Purpose.Kind.DEPOSIT;
import static org.kindling.protocol.ledger.Purpose.Kind.EXPENSE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** What the treasury can take from an account, and what it cannot. */
final class ChargesTest {
    private static final RuleSet RULES = new RuleSet(4, Duration.ofDays(7).toMillis());
    private static final KeyPair OTTO = BlockFixture.key("otto");
    private static final KeyPair LETTER = BlockFixture.key("letter");
    private static final KeyPair PHONE = BlockFixture.key("phone");

    private ClubFixture club = new ClubFixture(RULES, 1);

    private Hash pay(KeyPair sender, Payload payload) {
        Hash id = club.signed(sender, 0, payload).id();
        club.must(sender, payload);
        return id;
    }

    private Hash deposit(KeyPair member, long units) {
        return pay(FOUNDER, booking(member, units, DEPOSIT));
    }

    private static Payment back(long units) {
        return new Payment(address(FOUNDER), Amount.of(units));
    }

    private static Request reversal(KeyPair member, Hash booking, Purpose.Kind kind, long units) {
        return Request.of(member.publicKey(), Charge.reversal(back(units), booking, Purpose.of(kind, "")), 0);
    }

    private static Request closing(long units, long serial) {
        return Request.of(ANNA.publicKey(), Charge.closing(back(units)), serial);
    }

    private static Request withdrawal(KeyPair member, long units) {
        return Request.of(member.publicKey(), booking(FOUNDER, units, Purpose.Kind.WITHDRAWAL), 0);
    }

    private Optional<Fault> vote(KeyPair signer, Request request) {
        return club.send(signer, Charge.vote(FOUNDER.publicKey(), request));
    }

    private Optional<Fault> take(KeyPair signer, Request request) {
        return vote(signer, request).or(() -> club.collect(request, 0, 1));
    }

    private void shareTreasury() {
        club.setKeys(FOUNDER, new Signers(2, keysOf(BEN, CLEO)), Duration.ZERO);
    }

    /** Without a pause, unless a period for objections ends meanwhile. */
    private void rest(int days) {
        for (int left = days; left > 0; left -= 6) {
            club.settle();
            club.skip(Duration.ofDays(Math.min(6, left)));
            club.grow();
        }
    }

    @Test
    void underPrivateDebtsNoEntryConfirmsAGuessedDepositAndEachIsReversedOnceAlsoInAFork() {
        Hash earlier = deposit(ANNA, 5);
        club.must(FOUNDER, Payload.Configure.of(Setting.PRIVATE_DEBTS, 1));
        Hash hidden = deposit(ANNA, 7);
        Address guessed = EntryKind.REVERSIBLE.at(address(ANNA), Charge.mark(hidden, DEPOSIT));

        assertThat(club.state().number(guessed)).isZero();
        assertThat(StoredCharges.reversibleUntil(club.state(), guessed)).isZero();
        club = club.fork();
        for (Hash id : List.of(earlier, hidden)) {
            assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 5))).isEmpty();
            assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 1))).contains(Fault.NOT_REVERSIBLE);
        }
    }

    @Test
    void oneRecipientsPartIsReversedOnceAndWhatWasSpentIsOwed() {
        List<Payment> both =
                List.of(new Payment(address(ANNA), Amount.of(5_000)), new Payment(address(BEN), Amount.of(20)));
        Hash id = pay(FOUNDER, new Payload.Booking(both, Purpose.of(DEPOSIT, ""), Optional.empty(), Optional.empty()));
        club.must(ANNA, transfer(CLEO, 100));
        Request rival = reversal(ANNA, id, DEPOSIT, 50);

        assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 5_001))).contains(Fault.NOT_REVERSIBLE);
        assertThat(take(FOUNDER, reversal(ANNA, id, EXPENSE, 1))).contains(Fault.NOT_REVERSIBLE);
        assertThat(take(FOUNDER, reversal(CLEO, id, DEPOSIT, 1))).contains(Fault.NOT_REVERSIBLE);
        assertThat(take(EVE, rival)).contains(Fault.WRONG_SIGNERS);
        assertThat(vote(FOUNDER, rival)).isEmpty();
        assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 4_950))).isEmpty();

        assertThat(club.shown(ANNA)).isEqualTo(-50);
        assertThat(club.collect(rival, 0, 1)).isPresent();
        club = club.fork().fork();
        assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 1))).contains(Fault.NOT_REVERSIBLE);
        assertThat(club.state().isBooked(address(ANNA), Payload.Booking.payBackMark(id)))
                .isTrue();
        assertThat(take(FOUNDER, reversal(BEN, id, DEPOSIT, 20))).isEmpty();
    }

    @Test
    void aReversalMakesNoDebtInAChild() {
        Hash id = deposit(ANNA, 100);
        club.must(ANNA, transfer(BEN, 1));
        Preview child = new Preview(club.state());
        child.setNumber(EntryKind.CHILD.at(), 1);

        assertThat(StoredCharges.fault(child, Charge.REVERSAL, reversal(ANNA, id, DEPOSIT, 100)))
                .contains(Fault.BALANCE_TOO_LOW);
        assertThat(StoredCharges.fault(child, Charge.REVERSAL, reversal(ANNA, id, DEPOSIT, 99)))
                .isEmpty();
    }

    @Test
    void otherMoneyIsOutOfReach() {
        club.limit(ANNA, 10);
        club.must(ANNA, transfer(BEN, 10));

        for (Payload payload : List.of(
                booking(ANNA, 10, Purpose.Kind.WRITE_OFF),
                booking(ANNA, 10, Purpose.Kind.CORRECTION),
                booking(ANNA, 10, Purpose.Kind.PAYMENT),
                transfer(ANNA, 10))) {
            assertThat(take(FOUNDER, reversal(ANNA, pay(FOUNDER, payload), DEPOSIT, 1)))
                    .contains(Fault.NOT_REVERSIBLE);
        }
        assertThat(take(FOUNDER, withdrawal(ANNA, 1))).isPresent();
    }

    @Test
    void onlyWhatReachedTheTreasuryCountsAsPaidBack() {
        Hash id = deposit(ANNA, 100);
        Purpose why = Purpose.of(Purpose.Kind.CORRECTION, "");
        club.must(
                ANNA,
                new Payload.Booking(
                        List.of(new Payment(address(BEN), Amount.of(5))), why, Optional.of(id), Optional.empty()));
        club.must(ANNA, Charge.reversal(back(30), id, Purpose.of(DEPOSIT, "")));

        assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 71))).contains(Fault.NOT_REVERSIBLE);
        assertThat(take(FOUNDER, reversal(ANNA, id, DEPOSIT, 70))).isEmpty();
    }

    @Test
    void aBookingKeepsItsPeriodWhichAnOutageProlongs() {
        Hash early = deposit(ANNA, 10);
        club.must(FOUNDER, Payload.Configure.of(Setting.REVERSAL_PERIOD, 0));
        Hash late = deposit(ANNA, 10);
        club.must(FOUNDER, Payload.Configure.of(Setting.REVERSAL_PERIOD, Setting.REVERSAL_PERIOD.most()));
        club.skip(Duration.ofDays(90));
        club.grow(5);
        rest(59);

        assertThat(vote(FOUNDER, reversal(ANNA, late, DEPOSIT, 1))).contains(Fault.NOT_REVERSIBLE);
        assertThat(vote(FOUNDER, reversal(ANNA, early, DEPOSIT, 1))).isEmpty();
        assertThat(StoredCharges.reversible(club.fork().state(), address(ANNA), Charge.mark(early, DEPOSIT)))
                .isEqualTo(10);
        rest(2);
        assertThat(vote(FOUNDER, reversal(ANNA, early, DEPOSIT, 2))).contains(Fault.NOT_REVERSIBLE);
    }

    @Test
    void aStandstillBeforeEachForkProlongsThePeriod() {
        Hash id = deposit(ANNA, 10);
        long standstill = Duration.ofDays(70).toMillis();
        club = club.fork(club.state().clockMillis() + standstill);
        club.must(ANNA, transfer(BEN, 1));
        club.skip(Duration.ofDays(70));
        club.grow();
        club.must(ANNA, transfer(BEN, 1));
        club = club.fork(club.state().clockMillis() + standstill);

        rest(59);
        assertThat(vote(FOUNDER, reversal(ANNA, id, DEPOSIT, 1))).isEmpty();
        rest(2);
        assertThat(StoredCharges.reversibleUntil(club.fork().state(), address(ANNA), Charge.mark(id, DEPOSIT)))
                .isZero();
    }

    @Test
    void twoSignersReverseTheirBookingWhateverTheMemberDoes() {
        shareTreasury();
        Request expense = Request.of(FOUNDER.publicKey(), booking(ANNA, 70, EXPENSE), 0);
        assertThat(vote(BEN, expense).or(() -> vote(CLEO, expense))).isEmpty();
        Request reversal = reversal(ANNA, pay(expense.collector(), new Payload.Collect(expense, 0, 1)), EXPENSE, 70);

        assertThat(vote(FOUNDER, reversal)).contains(Fault.WRONG_SIGNERS);
        assertThat(take(BEN, reversal)).contains(Fault.REQUEST_CLOSED);
        assertThat(vote(BEN, reversal)).contains(Fault.ALREADY_BOOKED);
        assertThat(vote(CLEO, reversal)).isEmpty();
        for (Payload.Answer.Action action : Payload.Answer.Action.values()) {
            assertThat(club.answer(ANNA, reversal, action)).contains(Fault.NOT_A_PARTY);
        }
        club.setKeys(ANNA, Signers.of(PHONE.publicKey()), Duration.ZERO);
        assertThat(club.collect(reversal, 0, 1)).isEmpty();
    }

    @Test
    void versionThreeReadsAVoteOnThePeriodAsItsReleaseDoes() {
        club = new ClubFixture();
        PublicKey zero = new PublicKey(Hash.ZERO.bytes());
        MemberChange.Content admission =
                new MemberChange.Content(club.spec().id(), zero, Optional.of(MemberRole.MEMBER), 0);
        club.must(EVE, new Payload.ChangeMember(new MemberChange(admission, List.of(admission.sign(EVE)))));
        Hash asLimit = club.signed(
                        EVE, 0, new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(zero), OptionalLong.of(7)))
                .id();

        assertThat(pay(EVE, Payload.Configure.of(Setting.REVERSAL_PERIOD, 7))).isEqualTo(asLimit);
        assertThat(club.state().creditLimit(zero)).isEqualTo(7);
    }

    @Test
    void versionThreeHasNoneOfThesePowers() {
        club = new ClubFixture();
        Hash id = deposit(ANNA, 10);

        assertThat(vote(FOUNDER, reversal(ANNA, id, DEPOSIT, 1))).isPresent();
        assertThat(vote(FOUNDER, closing(10, 0))).isPresent();
        assertThat(join(OTTO, OTTO)).contains(Fault.NOT_A_MEMBER);
        assertThat(club.send(FOUNDER, Payload.Configure.of(Setting.REVERSAL_PERIOD, 1)))
                .contains(Fault.RULES_TOO_OLD);
        assertThat(StoredCharges.reversibleUntil(club.state(), address(ANNA), Charge.mark(id, DEPOSIT)))
                .isZero();
    }

    @Test
    void anAccountIsClosedOnlyAfterTheNoticeAndTheRemoval() {
        deposit(ANNA, 50);
        club.limit(ANNA, 10);
        shareTreasury();
        assertThat(vote(BEN, closing(50, 0))).isEmpty();
        club.must(ANNA, transfer(BEN, 10));
        rest(31);
        club.grow(130);

        assertThat(vote(BEN, closing(40, 0))).contains(Fault.CLOSING_NOT_DUE);
        club.remove(ANNA);
        assertThat(StoredCharges.closingDueMillis(club.fork().state(), address(ANNA)))
                .isZero();
        assertThat(vote(BEN, closing(50, 0))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(take(BEN, closing(40, 0))).contains(Fault.REQUEST_CLOSED);
        assertThat(take(CLEO, closing(40, 0))).isEmpty();
        assertThat(club.shown(ANNA)).isZero();
        assertThat(club.state().progress(closing(50, 0)).isAlive()).isFalse();
    }

    @Test
    void aBarredKeyReadsANoticeOnlyIfTheAccountNeedsIt() {
        deposit(ANNA, 50);
        club.must(ANNA, KeyActs.keys(1, BEN, PHONE));
        club.remove(BEN);
        club.remove(ANNA);
        assertThat(vote(FOUNDER, closing(50, 0))).isEmpty();
        Predicate<KeyPair> reads = key -> ReadAccess.hasNotice(club.state(), ANNA.publicKey(), key.publicKey());
        assertThat(List.of(ANNA, BEN, PHONE)).filteredOn(reads).containsExactly(PHONE);

        club.remove(PHONE);

        assertThat(List.of(ANNA, BEN, PHONE)).filteredOn(reads).containsExactly(BEN, PHONE);
        assertThat(club.sendFor(ANNA, transfer(CLEO, 1), PHONE)).contains(Fault.SIGNER_REMOVED);
        assertThat(club.sendFor(ANNA, new Payload.Answer(closing(50, 0), DECLINE), PHONE))
                .isEmpty();
        assertThat(List.of(ANNA, BEN, PHONE)).noneMatch(reads);
    }

    @Test
    void anOutageProlongsTheNoticeAndARemovedMemberCanObject() {
        deposit(ANNA, 50);
        club.remove(ANNA);
        assertThat(vote(FOUNDER, closing(50, 0))).isEmpty();
        club.skip(Duration.ofDays(90));
        club.grow(5);

        assertThat(vote(FOUNDER, closing(50, 0))).contains(Fault.CLOSING_NOT_DUE);
        assertThat(club.answer(ANNA, closing(50, 0), DECLINE)).isEmpty();
        rest(31);
        assertThat(take(FOUNDER, closing(50, 1))).as("only a new notice").contains(Fault.REQUEST_CLOSED);
        rest(31);
        club.grow(130);
        assertThat(take(FOUNDER, closing(50, 1))).isEmpty();
    }

    private Optional<Fault> join(KeyPair sender, KeyPair invitation) {
        Grant.Content grant = new Grant.Content(
                club.spec().id(), invitation.publicKey(), MemberRole.MEMBER, 1, Height.of(100_000), "Otto");
        return club.send(
                sender,
                new Payload.Join(
                        Credential.of(new Grant(grant, List.of(grant.sign(EVE))), invitation, sender.publicKey())));
    }

    private Optional<Fault> name(KeyPair sender, KeyPair named, KeyPair approver) {
        return club.send(
                sender,
                new PayloadV2.RecoverKeys(
                        KeyRecovery.ofKept(club.spec().id(), OTTO.publicKey(), named.publicKey(), approver)));
    }

    @Test
    void aKeptAccountFollowsTheSignersAndPaysOnlyTheTreasury() {
        assertThat(join(OTTO, OTTO)).isEmpty();
        deposit(OTTO, 500);
        assertThat(vote(FOUNDER, ClubFixture.dues(OTTO))).isEmpty();
        assertThat(club.send(OTTO, transfer(EVE, 1))).contains(Fault.WRONG_SIGNERS);
        assertThat(club.recover(OTTO, EVE)).contains(Fault.RECOVERY_NOT_CHOSEN);
        assertThat(club.send(FOUNDER, new PayloadV2.SetKeys(new AccountKeys(Signers.KEPT, 0))))
                .contains(Fault.KEY_REPLACED);
        club.setKeys(FOUNDER, Signers.of(BEN.publicKey()), Duration.ZERO);
        club = club.fork();

        assertThat(take(FOUNDER, withdrawal(OTTO, 1))).contains(Fault.WRONG_SIGNERS);
        assertThat(club.collect(ClubFixture.dues(OTTO), 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(take(BEN, ClubFixture.dues(OTTO))).isEmpty();
        assertThat(take(BEN, Request.of(OTTO.publicKey(), booking(BEN, 1, Purpose.Kind.PAYMENT), 0)))
                .contains(Fault.NOT_A_PARTY);
        assertThat(take(BEN, withdrawal(OTTO, 401))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(take(BEN, withdrawal(OTTO, 400))).isEmpty();
    }

    @Test
    void aTakeoverNeedsAllSignaturesAndEndsTheirPower() {
        assertThat(join(OTTO, OTTO)).isEmpty();
        deposit(OTTO, 500);
        shareTreasury();
        assertThat(vote(BEN, ClubFixture.dues(OTTO)).or(() -> vote(CLEO, ClubFixture.dues(OTTO))))
                .isEmpty();

        assertThat(name(EVE, LETTER, EVE)).contains(Fault.TAKEOVER_UNSIGNED);
        assertThat(name(BEN, LETTER, BEN)).isEmpty();
        assertThat(name(BEN, LETTER, BEN)).contains(Fault.ALREADY_BOOKED);
        assertThat(name(PHONE, PHONE, LETTER)).contains(Fault.TAKEOVER_UNSIGNED);
        assertThat(join(PHONE, LETTER)).contains(Fault.ACCOUNT_KEPT);
        assertThat(name(CLEO, LETTER, CLEO)).isEmpty();
        assertThat(StoredTakeovers.offer(club.fork().state(), OTTO.publicKey())).isEmpty();
        assertThat(name(PHONE, PHONE, LETTER)).isEmpty();

        assertThat(StoredHolders.read(club.fork().state(), PHONE.publicKey())).contains(OTTO.publicKey());
        assertThat(name(EVE, EVE, LETTER)).isPresent();
        assertThat(vote(BEN, withdrawal(OTTO, 1))).contains(Fault.NOT_A_PARTY);
        assertThat(club.collect(ClubFixture.dues(OTTO), 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.fork().sendFor(OTTO, transfer(ANNA, 500), PHONE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replaced", "withdrawn", "expired", "handed over"})
    void anInvitationEnds(String how) {
        assertThat(join(OTTO, OTTO).or(() -> name(FOUNDER, LETTER, FOUNDER))).isEmpty();

        switch (how) {
            case "replaced" ->
                assertThat(name(FOUNDER, BlockFixture.key("next"), FOUNDER)).isEmpty();
            case "withdrawn" -> club.remove(LETTER);
            case "expired" -> rest(31);
            default -> club.setKeys(FOUNDER, Signers.of(BEN.publicKey()), Duration.ZERO);
        }

        assertThat(name(PHONE, PHONE, LETTER)).contains(Fault.TAKEOVER_UNSIGNED);
    }
}
