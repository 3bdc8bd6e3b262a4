package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.ask;
import static org.kindling.peer.core.books.ClubFixture.booking;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;

/** What is due of dues, beyond what the state says. */
final class RequestRegisterTest {
    private static final Request DUES = dues(ANNA);

    private ClubFixture club = new ClubFixture();

    RequestRegisterTest() {
        club.must(FOUNDER, transfer(ANNA, 5_000));
        club.must(FOUNDER, ask(DUES));
    }

    private RequestRegister.Entry entry(Request request) {
        RequestRegister register = new RequestRegister();
        club.chain().blocks().forEach(register::add);
        return register.entry(request.id()).orElseThrow();
    }

    private int paid(Request request) {
        return entry(request).progress(club.state()).paid();
    }

    @ParameterizedTest
    @CsvSource({"49, '', 0", "50, '', 1", "125, '', 2", "900, '', 12", "100, Locker, 0"})
    void twoBookingsPayWholePeriodsOfTheirCategoryAlsoInAFork(long each, String category, int periods) {
        Payload payment = Payload.Booking.to(address(FOUNDER), Amount.of(each), new Purpose(Kind.DUES, category, ""));

        club.must(ANNA, payment);
        club.must(ANNA, payment);

        assertThat(paid(DUES)).isEqualTo(periods);
        club = club.fork();
        club.must(ANNA, new Payload.Answer(DUES, Action.ACCEPT));
        assertThat(paid(DUES)).isEqualTo(periods);
    }

    @ParameterizedTest
    @CsvSource({"'', false, 1", "'', true, 1", "boat, true, 1", "Locker, true, 0"})
    void aBookingPaysDuesThatAreAskedForLater(String category, boolean forks, int periods) {
        Request later = new Request(
                BEN.publicKey(), DUES.payee(), DUES.amount(), new Purpose(Kind.DUES, "Boat", ""), DUES.schedule(), 0);
        club.must(FOUNDER, transfer(BEN, 100));

        club.must(BEN, Payload.Booking.to(address(FOUNDER), Amount.of(100), new Purpose(Kind.DUES, category, "")));
        club = forks ? club.fork().fork() : club;
        club.must(FOUNDER, ask(later));

        assertThat(paid(later)).isEqualTo(periods);
        club = club.fork();
        assertThat(paid(later)).isEqualTo(periods);
    }

    @Test
    void aBookingStaysWithDuesThatEndAndLaterOnesPayTheNext() {
        Request next = new Request(DUES.payer(), DUES.payee(), DUES.amount(), DUES.purpose(), DUES.schedule(), 1);
        club.must(ANNA, booking(FOUNDER, 100, Kind.DUES));
        club.must(FOUNDER, ask(next));

        club.answer(FOUNDER, DUES, Action.WITHDRAW);
        club.must(ANNA, booking(FOUNDER, 200, Kind.DUES));

        assertThat(List.of(paid(DUES), paid(next))).containsExactly(1, 2);
    }

    @Test
    void aPaymentShortlyBeforeYearlyDuesCountsAndLaterDuesDoNotTakeItAway() {
        LocalDate first = ClubFixture.FOUNDED.plusDays(20);
        Schedule year = Schedule.every(12, first, first, ZoneOffset.UTC);
        Request boat =
                new Request(BEN.publicKey(), DUES.payee(), DUES.amount(), new Purpose(Kind.DUES, "Boat", ""), year, 0);
        club.must(FOUNDER, transfer(BEN, 100));
        club.must(BEN, booking(FOUNDER, 100, Kind.DUES));

        club.must(FOUNDER, ask(boat));
        club.must(FOUNDER, ask(ClubFixture.dues(BEN)));

        assertThat(List.of(paid(boat), paid(ClubFixture.dues(BEN)))).containsExactly(1, 0);
    }

    @Test
    void theRestOfAPaymentWithoutACategoryPaysAnyDuesInAFork() {
        Schedule year = Schedule.every(12, ClubFixture.FOUNDED, ClubFixture.FOUNDED, ZoneOffset.UTC);
        club.must(FOUNDER, transfer(BEN, 110));
        club.must(BEN, booking(FOUNDER, 110, Kind.DUES));
        club.must(
                FOUNDER,
                ask(new Request(
                        BEN.publicKey(), DUES.payee(), Amount.of(10), new Purpose(Kind.DUES, "Locker", ""), year, 0)));

        club = club.fork();
        club.must(FOUNDER, ask(ClubFixture.dues(BEN)));

        assertThat(paid(ClubFixture.dues(BEN))).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void aLastPeriodThatIsPaidTwicePaysTheNextDues(boolean isCollectedFirst, boolean forks) {
        Request first = yearly(ClubFixture.FOUNDED);
        Request next = yearly(ClubFixture.FOUNDED.plusYears(1));
        club.must(FOUNDER, transfer(BEN, 200));
        club.must(BEN, new Payload.Answer(first, Action.ACCEPT));

        for (boolean collects : List.of(isCollectedFirst, !isCollectedFirst)) {
            assertThat(collects ? club.collect(first, 0, 1) : club.send(BEN, booking(FOUNDER, 100, Kind.DUES)))
                    .isEmpty();
        }
        assertThat(entry(first).byHand().surplus(club.state(), first)).isEqualTo(100);
        club = forks ? club.fork() : club;
        club.must(FOUNDER, ask(next));

        assertThat(paid(next)).isOne();
        assertThat(entry(next).byHand().surplus(club.state(), next)).isZero();
    }

    private static Request yearly(LocalDate day) {
        return new Request(
                BEN.publicKey(),
                DUES.payee(),
                DUES.amount(),
                DUES.purpose(),
                Schedule.every(12, day, day, ZoneOffset.UTC),
                0);
    }

    @Test
    void aBookingCountsUntilTheTreasuryPaysItBack() {
        Transaction payment = club.signed(ANNA, 0, booking(FOUNDER, 100, Kind.DUES));
        Payload back = Payload.Booking.payingBack(
                payment.id(), Movement.of(payment.body()).get(0));
        club.send(payment);
        club.must(FOUNDER, transfer(BEN, 100));

        club.must(BEN, back);
        assertThat(paid(DUES)).isOne();
        club.must(FOUNDER, back);

        assertThat(paid(DUES)).isZero();
    }

    @Test
    void nothingFallsDueAfterARemovalAlsoWithoutConsent() {
        club.remove(ANNA);

        club.skip(Duration.ofDays(100));

        assertThat(entry(DUES).arrears(club.state(), club.state().clockMillis()))
                .isOne();
        club = club.fork().fork();
        assertThat(entry(DUES).arrears(club.state(), club.state().clockMillis()))
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"50, false, 0", "150, false, 1", "150, true, 1"})
    void aPartOfAPeriodGoesToTheDuesThatFollow(long units, boolean forks, int kept) {
        Request half = new Request(DUES.payer(), DUES.payee(), Amount.of(50), DUES.purpose(), DUES.schedule(), 0);
        club.must(ANNA, booking(FOUNDER, units, Kind.DUES));
        club = forks ? club.fork() : club;

        club.must(FOUNDER, ask(half));
        club.answer(FOUNDER, DUES, Action.WITHDRAW);

        assertThat(List.of(paid(DUES), paid(half))).containsExactly(kept, 1);
        club = club.fork();
        assertThat(List.of(paid(DUES), paid(half))).containsExactly(kept, 1);
    }

    @Test
    void aPaymentOfSeveralSignersCountsOnceItIsCollected() {
        club.setKeys(ANNA, new Signers(2, ClubFixture.keysOf(ANNA, BEN)), Duration.ZERO);
        Request payment = Request.of(ANNA.publicKey(), booking(FOUNDER, 100, Kind.DUES), 0);
        Payload vote = new Payload.Cosign(ANNA.publicKey(), new Payload.Answer(payment, Action.ACCEPT));

        club.must(ANNA, vote);
        club.must(BEN, vote);
        assertThat(paid(DUES)).isZero();
        club.collect(payment, 0, 1);

        assertThat(paid(DUES)).isOne();
    }
}
