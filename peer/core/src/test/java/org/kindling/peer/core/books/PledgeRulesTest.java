package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;

/** Acts that no honest peer makes, each wrong in one respect. The other ledger may have signed anything. */
final class PledgeRulesTest {
    private static final Hash OTHER = Hash.sha256(new byte[1]);

    /** By the rules alone, without a check of the signatures in the act. */
    private static Optional<Fault> fault(LinkedClub side, PledgeAct claim) {
        return fault(side, claim.pledge().collector(), Payload.Pledging.free(claim));
    }

    private static Optional<Fault> fault(LinkedClub side, KeyPair sender, Payload payload) {
        ClubFixture club = side.club;
        return new PayloadRules(club.spec())
                .fault(
                        club.state(),
                        club.signed(sender, 0, payload),
                        club.chain().chain().height().next());
    }

    private static Remittance.Batch batch(Hash previous, long before, long units) {
        return new Remittance.Batch(
                previous, before, List.of(new Remittance(address(BEN), "", address(CLEO), Amount.of(units), "")));
    }

    private static PledgeAct report(LinkedClub side, PledgeAct.Sighting seen, Remittance.Batch batch) {
        Hash confirmed = side.club
                .pledges()
                .sent(side.pledge())
                .digestAt(seen.status().received())
                .orElse(OTHER);
        return new PledgeAct.Report(
                side.pledge(), seen, confirmed, batch, Evidence.of(List.of()).encoded());
    }

    private static PledgeAct.Sighting signed(
            LinkedClub side, long slotsLater, long ageMillis, Partnership.Status status) {
        Partnership.Anchor anchor = new Partnership.Anchor(
                side.stored().trusted().validators(),
                Slot.of(side.stored().seen().value() + slotsLater));
        return new PledgeAct.Sighting(
                OTHER, Optional.of(anchor), side.club.state().clockMillis() - ageMillis, status);
    }

    /** Of a limit of 500, a payment of 10 is confirmed, and one of 30 is under way. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # stage there, it confirms, slots after the last report, age, total before the payment, units, fault
            OPEN,    10,  0,         0, 0, 510,
            OPEN,    10,  0,         0, 0, 511, PARTNER_LIMIT
            OPEN,    40,  0,         0, 0, 540,
            OPEN,    40,  0,         0, 0, 541, PARTNER_LIMIT
            OPEN,    39,  0,         0, 0,   1, CLAIM_UNPROVEN
            OPEN,    41,  0,         0, 0,   1, CLAIM_UNPROVEN
            OPEN,     0,  0,         0, 0,   1, CLAIM_OUTDATED
            OPEN,    10, -1,         0, 0,   1, CLAIM_OUTDATED
            OPEN,    10,  0,         0, 1,   1, CLAIM_OUTDATED
            OPEN,    10,  0, 604800000, 0,   1,
            OPEN,    10,  0, 604800001, 0,   1, PLEDGE_CLOSED
            ENDING,  10,  0,         0, 0,   1, PLEDGE_CLOSED
            """)
    void aReportPaysOnlyTheNextPaymentsOfARecentStateWithinTheLimit(
            Partnership.Stage stage,
            long confirms,
            long slots,
            long ageMillis,
            long before,
            long units,
            @Nullable Fault expected) {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        assertThat(chess.pay(ANNA, CLEO, 10)).isEmpty();
        chess.exchange(both.get(1));
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();

        PledgeAct.Sighting seen = signed(chess, slots, ageMillis, new Partnership.Status(stage, confirms));

        assertThat(fault(chess, report(chess, seen, batch(Hash.ZERO, before, units))))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void onlyWhatWasSentReturnsAndThenTheExactRestGoesToTheTreasury() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        Pledge pledge = chess.pledge();
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();
        PledgeAct back =
                new PledgeAct.Return(pledge, chess.partner().outbox().batches(0).get(0));
        PledgeAct release = new PledgeAct.Release(pledge, address(FOUNDER), Amount.of(500));
        assertThat(fault(chess, back)).contains(Fault.PLEDGE_NOT_OVER);
        assertThat(fault(both.get(1), release)).contains(Fault.PLEDGE_NOT_OVER);

        assertThat(both.get(1).end(EVE)).isEmpty();
        assertThat(chess.claim(chess.next(both.get(1).letter(chess)).orElseThrow()))
                .isEmpty();

        assertThat(fault(chess, new PledgeAct.Release(pledge, address(FOUNDER), Amount.of(530))))
                .contains(Fault.PLEDGE_NOT_OVER);
        assertThat(fault(chess, new PledgeAct.Return(pledge, batch(Hash.ZERO, 0, 30))))
                .contains(Fault.CLAIM_UNPROVEN);
        assertThat(fault(chess, BEN, Payload.Pledging.free(back))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(chess.claim(back)).isEmpty();
        assertThat(fault(chess, back)).contains(Fault.CLAIM_OUTDATED);
        assertThat(fault(chess, new PledgeAct.Release(pledge, address(BEN), Amount.of(500))))
                .contains(Fault.CLAIM_OUTDATED);
        assertThat(fault(chess, new PledgeAct.Release(pledge, address(FOUNDER), Amount.of(499))))
                .contains(Fault.CLAIM_OUTDATED);
        assertThat(chess.claim(release)).isEmpty();
        assertThat(fault(chess, release)).contains(Fault.PLEDGE_CLOSED);
    }

    @Test
    void aPaymentThatHasReturnedCannotBeConfirmed() {
        LinkedClub chess = LinkedClub.partners().get(0);
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();
        assertThat(chess.end(EVE)).isEmpty();
        LinkedClub.rest(chess.club, Duration.ofDays(15));
        PledgeAct late = report(
                chess, signed(chess, 1, 0, new Partnership.Status(Partnership.Stage.OPEN, 30)), Remittance.Batch.NONE);
        assertThat(fault(chess, late)).isEmpty();

        assertThat(chess.claim(
                        PledgeClaims.due(chess.club.state(), chess.partner()).orElseThrow()))
                .isEmpty();

        assertThat(fault(chess, late)).contains(Fault.PLEDGE_CLOSED);
    }

    @Test
    void aParentPaysOnlyWhatTheDecidedStateProves() {
        List<LinkedClub> both = LinkedClub.family();
        LinkedClub club = both.get(0);
        LinkedClub camp = both.get(1);
        Partnership.Status status = new Partnership.Status(Partnership.Stage.ENDING, 300);
        Function<Hash, PledgeAct> unsigned =
                root -> report(club, new PledgeAct.Sighting(root, Optional.empty(), 0, status), batch(Hash.ZERO, 0, 1));
        assertThat(club.pay(ANNA, ANNA, 300)).isEmpty();
        club.exchange(camp);
        assertThat(fault(club, unsigned.apply(club.stored().root()))).contains(Fault.CLAIM_UNPROVEN);

        assertThat(camp.end(EVE)).isEmpty();
        club.take(camp.letter(club));
        PledgeAct.Choice own = PledgeAct.Choice.same(ANNA.publicKey());
        Recovery.Approval byBen = new Recovery.Approval(BEN.publicKey(), BEN.sign(OTHER));
        Bytes paths = camp.exit(club, List.of(own)).evidence().encoded();
        BiFunction<PledgeAct.Choice, Integer, Optional<Fault>> exit = (choice, units) -> fault(
                club,
                new PledgeAct.Exit(club.pledge(), List.of(new PledgeAct.Balance(choice, Amount.of(units))), paths));

        assertThat(exit.apply(own, 300)).isEmpty();
        assertThat(exit.apply(own, 299)).contains(Fault.CLAIM_UNPROVEN);
        assertThat(exit.apply(own, 301)).contains(Fault.PARTNER_LIMIT);
        assertThat(exit.apply(new PledgeAct.Choice(ANNA.publicKey(), address(BEN), List.of(byBen)), 300))
                .contains(Fault.WRONG_SIGNERS);
        assertThat(fault(club, unsigned.apply(club.stored().root()))).isEmpty();
        assertThat(fault(club, unsigned.apply(OTHER))).contains(Fault.CLAIM_UNPROVEN);
        assertThat(fault(club, new PledgeAct.Release(club.pledge(), address(FOUNDER), Amount.of(300))))
                .contains(Fault.PLEDGE_NOT_OVER);
    }

    @Test
    void anActNeedsItsOwnerAndAPartnershipThatBothSidesHaveOpened() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        PledgeAct.Contact nowhere = new PledgeAct.Contact(List.of());
        PledgeAct second = LinkedClub.introduction(both.get(1).club, 9).accept(Charter.of(chess.club.spec()), "second");
        LinkedClub waiting = new LinkedClub(chess.club, second.pledge());
        Function<String, PledgeAct> send = name -> new PledgeAct.Send(
                chess.pledge(), new Remittance(address(ANNA), name, address(BEN), Amount.of(1), ""), "");

        assertThat(chess.act(BEN, send.apply(""))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(chess.act(ANNA, send.apply("Eve"))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(chess.act(ANNA, new PledgeAct.Locate(chess.pledge(), nowhere)))
                .contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(chess.act(EVE, new PledgeAct.Locate(second.pledge(), nowhere)))
                .contains(Fault.UNKNOWN_PLEDGE);
        assertThat(waiting.pay(ANNA, BEN, 1)).contains(Fault.UNKNOWN_PLEDGE);
        assertThat(both.get(1).act(FOUNDER, second)).contains(Fault.CLAIM_UNPROVEN);
        assertThat(chess.act(FOUNDER, second)).isEmpty();
        assertThat(chess.act(FOUNDER, second)).contains(Fault.PLEDGE_EXISTS);
        assertThat(waiting.pay(ANNA, BEN, 1)).contains(Fault.PARTNER_WAITING);
    }
}
