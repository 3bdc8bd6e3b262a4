package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.ask;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.keysOf;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.Progress.Stage;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** Single requests, standing orders, and the votes of signers. */
final class RequestsTest {
    private static final Request DINNER =
            new Request(ANNA.publicKey(), address(BEN), Amount.of(40), Purpose.NONE, Schedule.ONCE, 0);
    private static final Request DUES = dues(ANNA);
    private static final Duration MONTH = Duration.ofDays(31);

    private final ClubFixture club = new ClubFixture();

    RequestsTest() {
        club.must(FOUNDER, transfer(ANNA, 350));
    }

    private void pass(Duration time) {
        club.skip(time);
        club.grow();
    }

    @Test
    void aRequestIsPaidOnceAndOnlyByItsPayer() {
        assertThat(club.answer(ANNA, DINNER, Action.ACCEPT)).contains(Fault.UNKNOWN_REQUEST);
        club.must(BEN, ask(DINNER));

        assertThat(club.answer(FOUNDER, DINNER, Action.ACCEPT)).contains(Fault.NOT_A_PARTY);
        assertThat(club.collect(DINNER, 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.answer(ANNA, DINNER, Action.ACCEPT)).isEmpty();
        assertThat(club.answer(ANNA, DINNER, Action.ACCEPT)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.send(BEN, ask(DINNER))).contains(Fault.ALREADY_BOOKED);

        assertThat(club.shown(BEN)).isEqualTo(40);
        assertThat(club.state().progress(DINNER).stage()).isEqualTo(Stage.PAID);
    }

    @ParameterizedTest
    @EnumSource(names = {"DECLINE", "WITHDRAW"})
    void anEndedRequestCannotBePaid(Action action) {
        KeyPair party = action == Action.DECLINE ? ANNA : BEN;
        club.must(BEN, ask(DINNER));

        assertThat(club.answer(party.equals(ANNA) ? BEN : ANNA, DINNER, action)).contains(Fault.NOT_A_PARTY);
        assertThat(club.answer(party, DINNER, action)).isEmpty();
        assertThat(club.answer(ANNA, DINNER, Action.ACCEPT)).contains(Fault.REQUEST_CLOSED);
    }

    @Test
    void onlyTheTreasuryAsksForDuesAndNoAccountAsksItself() {
        assertThat(club.send(BEN, ask(DUES))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.send(ANNA, ask(DINNER))).contains(Fault.WRONG_DIRECTION);
        assertThat(club.send(FOUNDER, ask(DUES))).isEmpty();
    }

    @Test
    void eachPeriodIsCollectedOnceAfterTheConsentAndNotEarly() {
        club.must(FOUNDER, ask(DUES));
        assertThat(club.collect(DUES, 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.answer(ANNA, DUES, Action.ACCEPT)).isEmpty();

        assertThat(club.collect(DUES, 0, 2)).contains(Fault.NOT_DUE);
        assertThat(club.send(BEN, new Payload.Collect(DUES, 0, 1))).contains(Fault.NOT_A_PARTY);
        assertThat(club.collect(DUES, 0, 1)).isEmpty();
        assertThat(club.collect(DUES, 1, 1)).contains(Fault.NOT_DUE);
        pass(MONTH);
        assertThat(club.collect(DUES, 0, 1)).contains(Fault.NOT_DUE);
        assertThat(club.collect(DUES, 1, 1)).isEmpty();

        assertThat(club.shown(ANNA)).isEqualTo(150);
    }

    @Test
    void arrearsStayDueUntilBalanceAndCreditCoverThem() {
        club.answer(ANNA, DUES, Action.ACCEPT);
        pass(MONTH.multipliedBy(20));

        assertThat(club.collect(DUES, 0, 4)).contains(Fault.BALANCE_TOO_LOW);
        club.limit(ANNA, 850);
        assertThat(club.collect(DUES, 0, 12)).isEmpty();

        assertThat(club.shown(ANNA)).isEqualTo(-850);
        assertThat(club.state().progress(DUES).stage()).isEqualTo(Stage.PAID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payer", "payee", "removal", "removal and return"})
    void aStoppedOrderKeepsItsArrearsAndGetsNoFurtherPeriod(String by) {
        club.answer(ANNA, DUES, Action.ACCEPT);
        pass(MONTH);
        if (by.startsWith("removal")) {
            club.remove(ANNA);
        } else {
            club.must(by.equals("payer") ? ANNA : FOUNDER, new Payload.Answer(DUES, Action.STOP));
        }
        if (by.endsWith("return")) {
            assertThat(club.decide(ANNA, Optional.of(MemberRole.MEMBER), /* isNotice= */ false))
                    .isEmpty();
        }
        pass(MONTH);

        assertThat(club.collect(DUES, 0, 3)).contains(Fault.NOT_DUE);
        assertThat(club.collect(DUES, 0, 2)).isEmpty();
        assertThat(club.state().progress(DUES).isAlive()).isFalse();
    }

    @Test
    void anOrderStopsWhenItsPayeeIsRemoved() {
        Request rent = new Request(ANNA.publicKey(), address(BEN), DUES.amount(), Purpose.NONE, DUES.schedule(), 0);
        club.answer(ANNA, rent, Action.ACCEPT);
        club.remove(BEN);
        pass(MONTH);

        assertThat(club.collect(rent, 0, 2)).contains(Fault.NOT_DUE);
        assertThat(club.fork().state().progress(rent).periods()).isEqualTo(1);
    }

    @Test
    void aFormerMemberConsentsToNothingUntilItReturns() {
        club.remove(ANNA);
        assertThat(club.answer(ANNA, DUES, Action.ACCEPT)).contains(Fault.NOT_A_MEMBER);

        club.decide(ANNA, Optional.of(MemberRole.MEMBER), /* isNotice= */ false);
        assertThat(club.answer(ANNA, DUES, Action.ACCEPT)).isEmpty();
        pass(MONTH);
        assertThat(club.collect(DUES, 0, 2)).isEmpty();
    }

    @Test
    void aForkListsDuesThatAreOver() {
        club.answer(ANNA, DUES, Action.ACCEPT);
        club.answer(FOUNDER, DUES, Action.WITHDRAW);
        RequestRegister register = new RequestRegister();

        club.fork().chain().blocks().forEach(register::add);

        assertThat(register.entries())
                .extracting(RequestRegister.Entry::request)
                .containsExactly(DUES);
    }

    @Test
    void aWithdrawalWaivesArrears() {
        club.answer(ANNA, DUES, Action.ACCEPT);

        assertThat(club.answer(FOUNDER, DUES, Action.WITHDRAW)).isEmpty();
        assertThat(club.collect(DUES, 0, 1)).contains(Fault.REQUEST_CLOSED);
    }

    // ------------------------------------------------------------------ shared accounts

    private Optional<Fault> cosign(KeyPair signer, Request request, Action action) {
        return club.send(signer, new Payload.Cosign(FOUNDER.publicKey(), new Payload.Answer(request, action)));
    }

    private Request shareTreasuryAndBegin(long units) {
        club.setKeys(FOUNDER, new Signers(2, keysOf(ANNA, BEN, CLEO)), Duration.ZERO);
        Request expense = new Request(
                FOUNDER.publicKey(), address(EVE), Amount.of(units), Purpose.of(Kind.EXPENSE, ""), Schedule.ONCE, 0);
        assertThat(cosign(ANNA, expense, Action.ACCEPT)).isEmpty();
        return expense;
    }

    @Test
    void aSharedAccountPaysOnceEnoughDifferentSignersHaveVoted() {
        Request expense = shareTreasuryAndBegin(70);

        assertThat(cosign(ANNA, expense, Action.ACCEPT)).contains(Fault.ALREADY_BOOKED);
        assertThat(cosign(FOUNDER, expense, Action.ACCEPT)).contains(Fault.WRONG_SIGNERS);
        assertThat(club.collect(expense, 0, 1)).contains(Fault.REQUEST_CLOSED);
        assertThat(cosign(BEN, expense, Action.ACCEPT)).isEmpty();
        assertThat(club.collect(expense, 0, 1)).isEmpty();

        assertThat(cosign(CLEO, expense, Action.ACCEPT)).contains(Fault.REQUEST_CLOSED);
        assertThat(club.shown(EVE)).isEqualTo(70);
    }

    private static Payload.Booking marked(int mark) {
        return Payload.Booking.to(address(EVE), Amount.of(5), Purpose.of(Kind.DEPOSIT, ""))
                .onlyOnce(Hash.sha256(new byte[] {(byte) mark}));
    }

    @Test
    void aMarkIsUsedOnceByBookingsAndVotesTogetherAndInAFork() {
        club.must(FOUNDER, marked(1));
        shareTreasuryAndBegin(70);
        Request first = Request.of(FOUNDER.publicKey(), marked(2), 0);
        Request rival = Request.of(FOUNDER.publicKey(), marked(2), 1);

        assertThat(cosign(ANNA, Request.of(FOUNDER.publicKey(), marked(1), 0), Action.ACCEPT))
                .contains(Fault.ALREADY_BOOKED);
        assertThat(cosign(ANNA, first, Action.ACCEPT)).isEmpty();
        assertThat(cosign(BEN, rival, Action.ACCEPT)).isEmpty();
        assertThat(cosign(BEN, first, Action.ACCEPT)).isEmpty();
        assertThat(cosign(ANNA, rival, Action.ACCEPT)).contains(Fault.ALREADY_BOOKED);
        assertThat(club.collect(first, 0, 1)).isEmpty();
        assertThat(club.fork().state().isBooked(address(FOUNDER), first.once().orElseThrow()))
                .isTrue();
    }

    @Test
    void aWriteOffThatWasRepaidMeanwhileIsNotCollectedAndCanBeDeclined() {
        club.limit(BEN, 50);
        club.must(BEN, Payload.Transfer.to(address(CLEO), Amount.of(20)));
        shareTreasuryAndBegin(70);
        Hash mark = Hash.sha256(new byte[0]);
        Request writeOff = Request.of(
                FOUNDER.publicKey(),
                Payload.Booking.to(address(BEN), Amount.of(20), Purpose.of(Kind.WRITE_OFF, ""))
                        .onlyOnce(mark),
                0);
        assertThat(cosign(ANNA, writeOff, Action.ACCEPT)).isEmpty();
        assertThat(cosign(CLEO, writeOff, Action.ACCEPT)).isEmpty();

        club.must(CLEO, Payload.Transfer.to(address(BEN), Amount.of(1)));

        assertThat(club.collect(writeOff, 0, 1)).contains(Fault.NO_SUCH_DEBT);
        assertThat(cosign(ANNA, writeOff, Action.DECLINE)).isEmpty();
        assertThat(club.state().isBooked(address(FOUNDER), mark)).isFalse();
    }

    @Test
    void theVoteOfARemovedSignerDoesNotCount() {
        Request expense = shareTreasuryAndBegin(70);
        club.remove(ANNA);

        assertThat(cosign(ANNA, expense, Action.DECLINE)).contains(Fault.SIGNER_REMOVED);
        assertThat(cosign(BEN, expense, Action.ACCEPT)).isEmpty();
        assertThat(club.state().progress(expense).stage()).isEqualTo(Stage.OPEN);
    }

    @Test
    void theLastVoteNeedsTheFunds() {
        Request expense = shareTreasuryAndBegin(UNITS);

        assertThat(cosign(BEN, expense, Action.ACCEPT)).contains(Fault.BALANCE_TOO_LOW);
    }

    @Test
    void oneSignerAsksAndStopsButWaivesNoArrears() {
        shareTreasuryAndBegin(70);
        club.must(CLEO, new Payload.Cosign(FOUNDER.publicKey(), ask(DUES)));
        club.must(ANNA, new Payload.Answer(DUES, Action.ACCEPT));

        assertThat(cosign(CLEO, DUES, Action.WITHDRAW)).contains(Fault.WRONG_SIGNERS);
        assertThat(cosign(CLEO, DUES, Action.STOP)).isEmpty();
        assertThat(club.collect(DUES, 0, 1)).isEmpty();
    }
}
