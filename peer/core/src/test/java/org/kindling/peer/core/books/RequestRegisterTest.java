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
import org.kindling.protocol.ledger.Transaction;

/** What is due of dues, beyond what the state says. */
final class RequestRegisterTest {
    private static final Request DUES = dues(ANNA);

    private final ClubFixture club = new ClubFixture();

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
        assertThat(club.fork().state().progress(DUES).paid()).isEqualTo(periods);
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
    }
}
