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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Purpose.Kind;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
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

    @ParameterizedTest
    @CsvSource({"60, 0, 1", "10, 1, 0", "70, 1, 1", "140, 2, 2"})
    void aPaymentWithoutACategoryPaysTheOldestPeriodsAndStaysThere(long units, int lockers, int boats) {
        Request locker = quarter("Locker", 10, 0, 0);
        Request boat = quarter("Boat", 60, 0, 0);
        club.must(FOUNDER, transfer(BEN, 500));
        club.must(FOUNDER, ask(locker));
        club.must(BEN, new Payload.Answer(boat, Action.ACCEPT));

        club.must(BEN, booking(FOUNDER, units, Kind.DUES));

        assertThat(List.of(paid(locker), paid(boat))).containsExactly(lockers, boats);
        assertThat(club.collect(boat, 0, 1)).isEmpty();
        assertThat(List.of(paid(locker), paid(boat))).containsExactly(lockers, boats + 1);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 1, 0", "true, true, 1, 0", "false, false, 0, 40", "false, true, 0, 40"})
    void onlyASurplusOfRunningDuesPaysThoseAfterAGap(boolean hadDues, boolean forks, int periods, long surplus) {
        Request next = quarter("", 10, 24, 0);
        club.must(FOUNDER, transfer(BEN, 40));
        if (hadDues) {
            club.must(FOUNDER, ask(quarter("", 10, 0, 0)));
        }
        club.must(BEN, booking(FOUNDER, 40, Kind.DUES));

        club = forks ? club.fork() : club;
        club.must(FOUNDER, ask(next));

        assertThat(paid(next)).isEqualTo(periods);
        assertThat(entry(next).byHand().surplus(club.state(), next)).isEqualTo(surplus);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void eachUnitPaysAPeriodOrIsASurplus(int seed) {
        Random random = new Random(seed);
        List<Request> all = new ArrayList<>();
        long sum = 0;
        club.must(FOUNDER, transfer(BEN, 50_000));
        for (int step = 0; step < 40; step++) {
            String category = List.of("", "Boat", "Locker").get(random.nextInt(3));
            int event = random.nextInt(all.isEmpty() ? 5 : 10);
            if (event < 3) {
                Amount amount = Amount.of(1 + random.nextInt(150));
                club.must(
                        BEN,
                        Payload.Booking.to(
                                address(FOUNDER), amount, new Purpose(Kind.DUES, event == 0 ? "Baot" : category, "")));
                sum += amount.units();
            } else if (event < 5) {
                Request dues = quarter(category, 10 + random.nextInt(50), random.nextInt(8) - 3, step);
                Request asked =
                        step % 5 == 0 ? Request.of(BEN.publicKey(), booking(FOUNDER, 20, Kind.DUES), step) : dues;
                club.must(FOUNDER, ask(asked));
                all.add(asked);
            } else {
                disturb(all.get(random.nextInt(all.size())), random);
            }

            assertThat(counted()).as("after step %d", step).isEqualTo(all.isEmpty() ? 0 : sum);
        }
    }

    private void disturb(Request dues, Random random) {
        switch (random.nextInt(6)) {
            case 0 -> club = club.fork();
            case 1 -> club.skip(Duration.ofDays(40));
            case 2 -> club.answer(FOUNDER, dues, Action.WITHDRAW);
            case 3 -> club.answer(BEN, dues, Action.DECLINE);
            default -> {
                club.answer(BEN, dues, Action.ACCEPT);
                if (club.state().progress(dues).isAlive()) {
                    club.collect(dues, club.state().progress(dues).paid(), 1);
                }
            }
        }
    }

    private long counted() {
        RequestRegister register = new RequestRegister();
        club.chain().blocks().forEach(register::add);
        return register.entries().stream()
                .mapToLong(each -> each.byHand().units(club.state(), each.request())
                        + each.byHand().surplus(club.state(), each.request()))
                .sum();
    }

    private static Request quarter(String category, long units, int month, int serial) {
        LocalDate first = ClubFixture.FOUNDED.plusMonths(month);
        return new Request(
                BEN.publicKey(),
                DUES.payee(),
                Amount.of(units),
                new Purpose(Kind.DUES, category, ""),
                Schedule.every(1, first, first.plusMonths(2), ZoneOffset.UTC),
                serial);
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
    void aPaymentWithoutACategoryFirstPaysTheDuesWithoutOne() {
        Request main = quarter("", 10, 0, 0);
        Request boat = quarter("Boat", 10, 0, 0);
        club.must(FOUNDER, transfer(BEN, 30));
        club.must(FOUNDER, ask(main));
        club.must(FOUNDER, ask(boat));
        club.must(BEN, booking(FOUNDER, 30, Kind.DUES));

        assertThat(List.of(paid(main), paid(boat))).containsExactly(3, 0);
    }

    @Test
    void aPaymentOfArrearsStaysThereWhenTheirRestIsWaived() {
        Request old = quarter("", 10, 0, 0);
        Request next = quarter("", 20, 3, 0);
        club.upgrade(new RuleSet(RuleSet.LATEST_VERSION, ClubFixture.THIRD.idleMillis()));
        club.must(FOUNDER, transfer(BEN, 20));
        club.must(BEN, new Payload.Answer(old, Action.ACCEPT));
        club.skip(Duration.ofDays(70));
        club.must(FOUNDER, transfer(ANNA, 1));
        assertThat(club.answer(FOUNDER, old, Action.STOP)).isEmpty();
        club.must(FOUNDER, ask(next));
        club.must(BEN, booking(FOUNDER, 20, Kind.DUES));
        assertThat(club.answer(FOUNDER, old, Action.WITHDRAW)).isEmpty();

        assertThat(entry(old).byHand().units(club.state(), old)).isEqualTo(20);
        assertThat(paid(next)).isZero();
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
