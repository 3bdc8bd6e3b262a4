package org.kindling.peer.core.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;

final class DisputedTextsTest {
    private static final String GIFT = "Gift" + Character.toString(0x13439);
    private static final RuleSet FOURTH = new RuleSet(4, ClubFixture.THIRD.idleMillis());

    @Test
    void whatRelease04RefusesOnJava25WaitsForVersion4() {
        ClubFixture third = new ClubFixture();
        ClubFixture fourth = new ClubFixture(FOURTH, 1);

        for (String text : List.of(GIFT, Character.toString(0x1343F), "\u0890", "\u0891 \u200d")) {
            assertThat(payloadsWith(text))
                    .allMatch(payload -> maySplit(payload, third))
                    .noneMatch(payload -> maySplit(payload, fourth));
        }
    }

    @Test
    void whatItAcceptsOnEveryJavaDoesNotWait() {
        ClubFixture club = new ClubFixture();

        for (String text : List.of("Fee", "10 \u0890", Character.toString(0x13440), "a\u200db")) {
            assertThat(payloadsWith(text)).noneMatch(payload -> maySplit(payload, club));
        }
    }

    @Test
    void aRequestThatIsInTheLedgerCanBeAnsweredAndCollected() {
        ClubFixture club = new ClubFixture();
        Request order = order(GIFT);

        club.must(FOUNDER, ClubFixture.ask(order));

        for (Payload.Answer.Action action : Payload.Answer.Action.values()) {
            Payload answer = new Payload.Answer(order, action);
            assertThat(List.of(answer, new Payload.Cosign(ANNA.publicKey(), answer), new Payload.Collect(order, 0, 1)))
                    .noneMatch(payload -> maySplit(payload, club));
        }
    }

    @Test
    void noPaymentTakesItToAnotherLedgerUnderAnyRules() {
        LinkedClub chess = LinkedClub.partners().getFirst();
        chess.club.upgrade(FOURTH);

        assertThat(maySplit(Payload.Pledging.of(send(chess, GIFT)), chess.club)).isTrue();
        assertThat(maySplit(Payload.Pledging.of(send(chess, "Gift")), chess.club))
                .isFalse();
    }

    @Test
    void aPaymentThatAnEarlierReleaseHasSentIsReportedOnlyUnderVersion4() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        LinkedClub rowing = both.get(1);
        ClubFixture third = new ClubFixture();
        assertThat(chess.act(ANNA, send(chess, GIFT))).isEmpty();
        assertThat(rowing.next(chess.letter(rowing))).isEmpty();

        rowing.club.upgrade(FOURTH);
        Payload report = Payload.Pledging.free(rowing.next(chess.letter(rowing)).orElseThrow());

        assertThat(maySplit(report, rowing.club)).isFalse();
        assertThat(maySplit(report, third)).isTrue();
    }

    @Test
    void anEndReturnsThatPaymentAndNoneThatHasArrivedMeanwhile() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        LinkedClub rowing = both.get(1);
        PledgeAct.Send held = send(chess, GIFT);
        assertThat(chess.act(ANNA, held)).isEmpty();
        assertThat(rowing.pay(BEN, CLEO, 7)).isEmpty();
        chess.exchange(rowing);
        assertThat(rowing.stored().underWay()).isZero();

        assertThat(rowing.end(EVE)).isEmpty();
        chess.exchange(rowing);

        assertThat(Stream.of(ANNA, CLEO).map(chess.club::shown)).containsExactly(1_000L, 7L);
        assertThat(rowing.club.shown(BEN)).isEqualTo(993);
        Remittance.Batch batch = new Remittance.Batch(Hash.ZERO, 0, List.of(held.payment()));
        assertThat(maySplit(Payload.Pledging.free(new PledgeAct.Return(chess.pledge(), batch)), chess.club))
                .isFalse();
    }

    @Test
    void aParentPaysItAfterTheUpgradeAlthoughTheChildHasEnded() {
        List<LinkedClub> both = LinkedClub.family();
        LinkedClub club = both.get(0);
        LinkedClub camp = both.get(1);
        assertThat(club.pay(ANNA, ANNA, 100)).isEmpty();
        club.exchange(camp);
        assertThat(camp.act(ANNA, send(camp, GIFT))).isEmpty();
        assertThat(camp.end(EVE)).isEmpty();
        club.exchange(camp);
        club.take(camp.exit(club, List.of(PledgeAct.Choice.same(ANNA.publicKey()))));
        assertThat(Stream.of(ANNA, BEN).map(club.club::shown)).containsExactly(999L, 1_000L);

        club.club.upgrade(FOURTH);
        club.take(camp.exit(club, List.of(PledgeAct.Choice.same(ANNA.publicKey()))));

        assertThat(Stream.of(ANNA, BEN).map(club.club::shown)).containsExactly(999L, 1_001L);
    }

    private static boolean maySplit(Payload payload, ClubFixture club) {
        return DisputedTexts.maySplit(payload, club.state());
    }

    private static PledgeAct.Send send(LinkedClub from, String text) {
        return new PledgeAct.Send(
                from.pledge(), new Remittance(address(ANNA), "", address(BEN), Amount.of(1), text), "");
    }

    private static Request order(String text) {
        Request dues = ClubFixture.dues(ANNA);
        return new Request(
                dues.payer(), dues.payee(), dues.amount(), Purpose.of(Purpose.Kind.DUES, text), dues.schedule(), 0);
    }

    private static List<Payload> payloadsWith(String text) {
        Payload consent = new Payload.Answer(order(text), Payload.Answer.Action.ACCEPT);
        return List.of(
                new Payload.Transfer(List.of(new Payment(address(BEN), Amount.of(1))), Optional.of(text)),
                Payload.Booking.to(address(BEN), Amount.of(1), new Purpose(Purpose.Kind.PAYMENT, text, "")),
                Payload.Booking.to(address(BEN), Amount.of(1), Purpose.of(Purpose.Kind.PAYMENT, text)),
                ClubFixture.ask(order(text)),
                new Payload.Cosign(FOUNDER.publicKey(), ClubFixture.ask(order(text))),
                consent,
                new Payload.Cosign(ANNA.publicKey(), consent));
    }
}
