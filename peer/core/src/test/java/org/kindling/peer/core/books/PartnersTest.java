package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.UNITS;
import static org.kindling.peer.core.books.ClubFixture.VALIDATORS;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.Letter;

final class PartnersTest {
    private final List<LinkedClub> both = LinkedClub.partners();
    private final LinkedClub chess = both.get(0);
    private final LinkedClub rowing = both.get(1);

    @Test
    void aPaymentArrivesOnceWhateverBecomesOfTheLetters() {
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        Letter first = chess.letter(rowing);
        PledgeAct claim = rowing.next(first).orElseThrow();
        assertThat(chess.pay(BEN, CLEO, 30)).isEmpty();
        Letter second = chess.letter(rowing);

        for (Letter letter : List.of(first, second, first, second)) {
            rowing.take(letter);
        }

        assertThat(rowing.claim(claim)).contains(Fault.CLAIM_OUTDATED);
        assertThat(rowing.club.shown(CLEO)).isEqualTo(42);
        chess.exchange(rowing);
        assertThat(Stream.of(chess, rowing).map(side -> side.stored().owed())).containsExactly(42L, -42L);
    }

    @Test
    void aChangedClaimIsRefused() {
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        PledgeAct.Report claim =
                (PledgeAct.Report) rowing.next(chess.letter(rowing)).orElseThrow();
        Remittance stolen = new Remittance(address(ANNA), "", address(BEN), Amount.of(12), "Regatta");

        PledgeAct changed = new PledgeAct.Report(
                claim.pledge(),
                claim.seen(),
                claim.confirmed(),
                new Remittance.Batch(Hash.ZERO, 0, List.of(stolen)),
                claim.evidence());

        assertThat(rowing.claim(changed)).contains(Fault.TRANSACTION_FORGED);
        assertThat(chess.claim(claim)).as("in the ledger that it comes from").contains(Fault.CLAIM_UNPROVEN);
    }

    @Test
    void theLimitHoldsUntilMoneyFlowsBack() {
        assertThat(chess.pay(ANNA, CLEO, LinkedClub.LIMIT)).isEmpty();
        assertThat(chess.pay(BEN, CLEO, 1)).contains(Fault.PARTNER_LIMIT);
        chess.exchange(rowing);

        assertThat(rowing.pay(FOUNDER, FOUNDER, LinkedClub.LIMIT)).isEmpty();
        chess.exchange(rowing);

        assertThat(chess.stored().owed()).isZero();
        assertThat(chess.pay(BEN, CLEO, LinkedClub.LIMIT)).isEmpty();
    }

    @Test
    void onlyTheTreasuryBooksABankTransferInAnyStageAndAForkKeepsIt() {
        Payload received = new BankTransfer(chess.pledge(), /* isReceived= */ true, 30).payload();
        long sendable = chess.stored().sendable();

        assertThat(chess.club.send(FOUNDER, received))
                .as("without effect under version 3")
                .isEmpty();
        chess.club.upgrade(new RuleSet(RuleSet.LATEST_VERSION, ClubFixture.THIRD.idleMillis()));
        assertThat(chess.club.send(EVE, received)).isEmpty();
        assertThat(chess.club.send(FOUNDER, received)).isEmpty();
        assertThat(chess.stored().banked()).isEqualTo(30);
        assertThat(chess.stored().sendable()).isEqualTo(sendable);
        assertThat(chess.end(EVE)).isEmpty();
        chess.exchange(rowing);
        assertThat(chess.club.send(FOUNDER, new BankTransfer(chess.pledge(), /* isReceived= */ false, 42).payload()))
                .isEmpty();

        assertThat(chess.club.shown(FOUNDER)).isEqualTo(UNITS - 2_000);
        assertThat(new LinkedClub(chess.club.fork().fork(), chess.pledge())
                        .stored()
                        .banked())
                .isEqualTo(-12);
    }

    @Test
    void theTrustFollowsTheValidators() {
        chess.club.remove(VALIDATORS.get(1));
        chess.club.grow(8);
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        Letter letter = chess.letter(rowing);

        assertThat(rowing.next(letter)).containsInstanceOf(PledgeAct.Follow.class);
        rowing.take(letter);

        assertThat(rowing.club.shown(CLEO)).isEqualTo(12);
    }

    @Test
    void anEndReturnsExactlyWhatHasNotArrived() {
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        rowing.take(chess.letter(rowing));
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();
        assertThat(rowing.pay(BEN, CLEO, 7)).isEmpty();
        assertThat(chess.end(ANNA)).contains(Fault.PLEDGE_OF_OTHERS);

        assertThat(chess.end(EVE)).isEmpty();
        chess.exchange(rowing);

        assertThat(Stream.of(ANNA, CLEO, FOUNDER).map(chess.club::shown)).containsExactly(988L, 0L, UNITS - 1_988);
        assertThat(Stream.of(BEN, CLEO, FOUNDER).map(rowing.club::shown)).containsExactly(1_000L, 12L, UNITS - 2_012);
        assertThat(both).allMatch(side -> side.stored().stage() == Partnership.Stage.ENDED);
    }

    @Test
    void moneyForADeadPartnerComesBackAndDoesNotArriveLater() {
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        Letter kept = chess.letter(rowing);
        assertThat(chess.end(EVE)).isEmpty();
        LinkedClub.rest(chess.club, Duration.ofDays(13));
        chess.collect();
        assertThat(chess.club.shown(ANNA)).isEqualTo(988);

        LinkedClub.rest(chess.club, Duration.ofDays(2));
        chess.collect();
        rowing.club.skip(Duration.ofDays(15));
        rowing.take(kept);

        assertThat(chess.club.shown(ANNA)).isEqualTo(1_000);
        assertThat(rowing.club.shown(CLEO)).isZero();
    }

    @Test
    void aForkLearnsFromThePartnerWhatToReturn() {
        assertThat(chess.pay(ANNA, CLEO, 5)).isEmpty();
        chess.exchange(rowing);
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        rowing.take(chess.letter(rowing));
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();

        LinkedClub fork = new LinkedClub(chess.club.fork().fork(), chess.pledge());
        assertThat(fork.pay(ANNA, CLEO, 1)).contains(Fault.PLEDGE_CLOSED);
        assertThat(rowing.end(EVE)).isEmpty();
        fork.exchange(rowing);

        assertThat(fork.club.shown(ANNA)).isEqualTo(983);
        assertThat(rowing.club.shown(CLEO)).isEqualTo(17);
        assertThat(fork.stored().stage()).isEqualTo(Partnership.Stage.ENDED);
    }

    @Test
    void onlyTheTreasuryOpensAndOnlyWithTheSameUnit() {
        Charter own = Charter.of(chess.club.spec());
        Introduction like = LinkedClub.introduction(rowing.club, 9);
        Introduction inEuros = new Introduction(
                Evidence.of(Charter.of(rowing.club.spec().with(new Unit("EUR", 2))), Optional.empty()),
                like.treasury(),
                like.contact(),
                like.limit(),
                like.noticeMillis(),
                like.password());

        assertThat(chess.act(EVE, like.accept(own, "second"))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(chess.act(FOUNDER, inEuros.accept(own, "second"))).contains(Fault.OTHER_UNIT);
    }
}
