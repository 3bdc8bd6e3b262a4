package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.pledge.JournalRules;
import org.kindling.peer.core.pledge.TheirHistory;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.JournalPage;
import org.kindling.protocol.proof.Letter;

/** Anna and Ben have 1,000 in the club, and keys of their own in the camp. The lab has the lies of its validators. */
final class CheckedChildTest {
    private static final RuleSet RULES =
            new RuleSet(RuleSet.LATEST_VERSION, Duration.ofHours(1).toMillis());
    private static final KeyPair ANNAS = BlockFixture.key("Anna in the camp");
    private static final KeyPair BENS = BlockFixture.key("Ben in the camp");
    private static final Duration NOTICE = Duration.ofHours(2);
    private static final Duration SILENCE = Duration.ofHours(4);

    private final List<LinkedClub> both = family();
    private final LinkedClub club = both.get(0);
    private final LinkedClub camp = both.get(1);

    static List<LinkedClub> family() {
        return family(SILENCE);
    }

    private static List<LinkedClub> family(Duration silence) {
        ClubFixture club = LinkedClub.funded("club");
        club.upgrade(RULES);
        ClubFixture camp = new ClubFixture("camp", RULES, 1, spec -> spec.withRulesId(JournalPage.RULES_ID));
        return LinkedClub.opened(
                club,
                open(club, camp, Partnership.Role.PARENT, silence),
                camp,
                open(camp, club, Partnership.Role.CHILD, silence));
    }

    private static PledgeAct.Open open(ClubFixture own, ClubFixture other, Partnership.Role role, Duration silence) {
        Introduction usual = LinkedClub.introduction(other, ClubFixture.UNITS);
        return Evidence.checked(new Introduction(
                        usual.evidence(),
                        usual.treasury(),
                        usual.contact(),
                        usual.limit(),
                        NOTICE.toMillis(),
                        Hash.ZERO)
                .accept(Charter.of(own.spec()), "other", role, silence.toMillis()));
    }

    /** Anna has 300 in the camp. */
    @BeforeEach
    void deposit() {
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 0))).isEmpty();
        assertThat(club.act(BEN, leave(BENS, BEN, 0))).isEmpty();
        assertThat(club.pay(ANNA, ANNAS, 300)).isEmpty();
        camp.take(club.letter(camp));
    }

    private PledgeAct.Leave leave(KeyPair account, KeyPair owner, long total) {
        return new PledgeAct.Leave(
                club.pledge(), PledgeAct.Choice.signed(club.pledge(), account, address(owner)), total);
    }

    /** No rest counts in its last 120 slots. */
    private static void outlastNotice(LinkedClub parent) {
        LinkedClub.rest(parent.club, NOTICE);
        parent.club.grow(125);
    }

    private long reported(KeyPair account) {
        return club.stored().account(address(account)).balance();
    }

    @Test
    void aMemberLeavesAfterItsUnreportedPaymentsAndTheChildGoesOn() {
        assertThat(club.pay(ANNA, ANNAS, 7)).isEmpty();
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 307))).isEmpty();
        camp.club.must(ANNAS, transfer(BENS, 100));
        camp.club.must(BENS, transfer(ANNAS, 30));

        club.exchange(camp);
        assertThat(camp.pay(BENS, CLEO, 5)).isEmpty();
        camp.club.must(BENS, transfer(ANNAS, 1));
        club.exchange(camp);

        assertThat(Stream.of(ANNA, CLEO).map(club.club::shown)).containsExactly(930L, 5L);
        assertThat(Stream.of(ANNAS, BENS).map(this::reported)).containsExactly(1L, 64L);
        assertThat(Stream.of(ANNAS, BENS).map(camp.club::shown)).containsExactly(1L, 64L);
        assertThat(club.stored().account(address(ANNAS)).dueMillis()).isZero();
    }

    @Test
    void aNoticeOfUnitsThatAreSpentMeanwhileWithdrawsNothing() {
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 300))).isEmpty();
        camp.club.must(ANNAS, transfer(BENS, 300));
        camp.club.must(BENS, transfer(ANNAS, 5));

        club.exchange(camp);
        LinkedClub.rest(club.club, Duration.ofHours(8));
        club.collect();

        assertThat(camp.claim(new PledgeAct.Withdraw(
                        camp.pledge(), new Remittance(address(ANNAS), "", address(ANNA), Amount.of(5), ""))))
                .contains(Fault.CLAIM_OUTDATED);
        assertThat(reported(ANNAS)).isEqualTo(5);
        assertThat(club.stored().stage()).isEqualTo(Partnership.Stage.OPEN);
    }

    @Test
    void anIgnoredNoticePaysAllOwnersAlsoWithOtherKeysOrRemoved() {
        camp.club.must(ANNAS, transfer(BENS, 100));
        club.take(camp.letter(club));
        assertThat(club.pay(ANNA, BENS, 9)).isEmpty();
        club.club.setKeys(ANNA, Signers.of(BlockFixture.key("new").publicKey()), Duration.ZERO);
        club.club.remove(BEN);
        assertThat(club.club.sendFor(ANNA, Payload.Pledging.of(leave(ANNAS, ANNA, 300)), BlockFixture.key("new")))
                .isEmpty();
        assertThat(club.club.send(BENS, Payload.Pledging.free(leave(BENS, BEN, 109))))
                .isEmpty();

        LinkedClub.rest(club.club, Duration.ofHours(5));
        camp.club.skip(Duration.ofHours(5));
        club.take(camp.letter(club));
        assertThat(club.stored().stage()).isEqualTo(Partnership.Stage.OPEN);
        LinkedClub.rest(club.club, Duration.ofHours(3));
        club.collect();

        assertThat(Stream.of(ANNA, BEN).map(club.club::shown)).containsExactly(891L, 1_109L);
        assertThat(club.stored().stage()).isEqualTo(Partnership.Stage.ENDED);
    }

    @Test
    void onlyTheOwnerOrTheKeyGivesNoticeOfWhatIsThere() {
        assertThat(club.act(BEN, leave(ANNAS, ANNA, 300))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(club.claim(leave(ANNAS, ANNA, 300))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(club.act(BEN, leave(ANNAS, BEN, 300))).contains(Fault.PLEDGE_OF_OTHERS);
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 301))).contains(Fault.BALANCE_TOO_LOW);
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 300))).isEmpty();
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 1))).contains(Fault.CLAIM_OUTDATED);
    }

    @Test
    void afterTheEndNoDepositReturnsAndOnlyTheOwnerIsPaidOnce() {
        BiFunction<KeyPair, Long, Optional<Fault>> exit = (payee, units) -> club.claim(new PledgeAct.Exit(
                club.pledge(),
                List.of(new PledgeAct.Balance(leave(ANNAS, payee, 0).choice(), Amount.of(units))),
                Bytes.EMPTY));
        assertThat(club.end(EVE)).isEmpty();
        assertThat(club.end(EVE)).contains(Fault.PLEDGE_CLOSED);
        assertThat(exit.apply(ANNA, 300L)).contains(Fault.PLEDGE_NOT_OVER);

        outlastNotice(club);

        assertThat(club.claim(new PledgeAct.Return(
                        club.pledge(), club.partner().outbox().batches(0).get(0))))
                .contains(Fault.CLAIM_OUTDATED);
        assertThat(club.claim(new PledgeAct.Release(club.pledge(), address(FOUNDER), Amount.of(300))))
                .contains(Fault.PLEDGE_NOT_OVER);
        assertThat(exit.apply(BEN, 300L)).contains(Fault.CLAIM_OUTDATED);
        assertThat(exit.apply(ANNA, 301L)).contains(Fault.CLAIM_OUTDATED);
        assertThat(exit.apply(ANNA, 300L)).isEmpty();
        assertThat(exit.apply(ANNA, 300L)).contains(Fault.CLAIM_OUTDATED);
    }

    @Test
    void theLastStateOfAFrozenChildDecidesOnlyWithAllItsPayments() {
        camp.club.must(ANNAS, transfer(BENS, 100));
        assertThat(camp.end(EVE)).isEmpty();
        Letter whole = camp.letter(club);
        Evidence all = whole.evidence();
        Evidence cut = new Evidence(
                all.charter(), all.steps(), all.header(), all.accounts(), /* isChecked= */ true, List.of());

        club.take(new Letter(whole.pledge(), whole.password(), whole.wish(), cut, List.of(), List.of()));
        assertThat(club.stored().stage()).isEqualTo(Partnership.Stage.ENDING);
        club.take(whole);

        assertThat(Stream.of(ANNA, BEN).map(club.club::shown)).containsExactly(900L, 1_100L);
    }

    @Test
    void aForkKeepsBalancesAndOwnersAndPaysARunningChildOnlyAfterAnEnd() {
        camp.club.must(ANNAS, transfer(BENS, 100));
        club.take(camp.letter(club));
        assertThat(club.act(ANNA, leave(ANNAS, ANNA, 300))).isEmpty();
        LinkedClub fork = new LinkedClub(club.club.fork().fork(), club.pledge());
        camp.club.must(ANNAS, transfer(BENS, 10));

        fork.take(camp.letter(fork));
        LinkedClub.rest(fork.club, Duration.ofHours(8));
        fork.collect();
        assertThat(fork.stored().held()).isEqualTo(300);
        assertThat(fork.act(BEN, leave(BENS, BEN, 110))).contains(Fault.PLEDGE_CLOSED);
        assertThat(fork.end(BEN)).isEmpty();
        outlastNotice(fork);
        fork.collect();

        assertThat(Stream.of(ANNA, BEN).map(fork.club::shown)).containsExactly(890L, 1_110L);
    }

    @Test
    void theParentTakesEveryPaymentThatTheChildAllows() {
        List<Payment> many =
                Collections.nCopies(Payload.Transfer.PAYMENTS_MAX, new Payment(address(ANNAS), Amount.of(1)));
        for (int i = 0; i < 10; i++) {
            camp.club.must(ANNAS, new Payload.Transfer(many, Optional.of("ü".repeat(140))));
        }
        camp.club.must(ANNAS, ClubFixture.booking(FOUNDER, 20, Purpose.Kind.DUES));
        camp.club.must(ANNAS, Payload.Transfer.to(camp.pledge().address(), Amount.of(1)));
        assertThat(camp.club.send(ANNAS, new PayloadV2.SetKeys(new AccountKeys(Signers.of(BENS.publicKey()), 0))))
                .contains(Fault.CHECKED_CHILD);
        assertThat(camp.club.answer(ANNAS, ClubFixture.dues(ANNAS), Payload.Answer.Action.ACCEPT))
                .contains(Fault.CHECKED_CHILD);

        Letter letter = camp.letter(club);
        club.take(letter);

        assertThat(letter.evidence().pages()).hasSize(2);
        assertThat(Stream.of(ANNAS, FOUNDER).map(this::reported)).containsExactly(279L, 20L);
    }

    @Test
    void theParentHasRoomForTwiceWhatTheChildAppendsInADay() {
        Transaction large = camp.club.signed(
                ANNAS,
                0,
                new Payload.Transfer(
                        Collections.nCopies(256, new Payment(address(BENS), Amount.of(1))), Optional.empty()));
        Preview child = new Preview(camp.club.state());
        Preview parent = new Preview(club.club.state());

        while (JournalRules.fault(child, large).isEmpty()) {
            assertThat(parent.partner(club.pledge()).journal().takesFreePage()).isTrue();
            child.partner(camp.pledge()).journal().useRoom(child, large);
            Stream.of(large, large)
                    .forEach(each -> parent.partner(club.pledge()).journal().useRoom(parent, each));
        }

        assertThat(JournalRules.fault(child, large)).contains(Fault.QUOTA_USED_UP);
        assertThat(parent.partner(club.pledge()).journal().takesFreePage()).isFalse();
        assertThat(JournalRules.fault(Pauses.at(child, child.clockMillis() + 86_400_000), large))
                .isEmpty();
    }

    @Test
    void aNoticeEndsNoChildThatHasNoConnectionForTwoWeeks() {
        List<LinkedClub> far = family(Duration.ofMillis(Partnership.SILENCE_MILLIS));
        LinkedClub parent = far.get(0);
        LinkedClub child = far.get(1);
        assertThat(parent.pay(ANNA, ANNA, 300)).isEmpty();
        parent.exchange(child);
        assertThat(parent.act(ANNA, new PledgeAct.Leave(parent.pledge(), PledgeAct.Choice.same(ANNA.publicKey()), 300)))
                .isEmpty();

        for (int day = 0; day < 14; day++) {
            child.club.must(ANNA, transfer(BENS, 10));
            child.club.settle();
            child.club.skip(Duration.ofDays(1));
            LinkedClub.rest(parent.club, Duration.ofDays(1));
            parent.collect();
        }
        parent.exchange(child);

        assertThat(parent.club.shown(ANNA)).isEqualTo(860);
        assertThat(parent.stored().account(address(BENS)).balance()).isEqualTo(140);
        assertThat(parent.stored().stage()).isEqualTo(Partnership.Stage.OPEN);
    }

    @Test
    void aPaymentThatIsSignedAgainWithItsMarkCountsOnceAlsoInAFork() {
        Payload marked = new Payload.Booking(
                List.of(new Payment(address(BENS), Amount.of(5))),
                Purpose.of(Purpose.Kind.PAYMENT, "Tea"),
                Optional.of(Hash.sha256(new byte[1])),
                Optional.of(Hash.sha256(new byte[1])));
        camp.club.must(ANNAS, marked);
        club.take(camp.letter(club));
        Hash taken = club.stored().journal().takenDigest();
        JournalPage again = new JournalPage(taken, 1, List.of(camp.club.signed(ANNAS, 0, marked)));
        JournalPage other = new JournalPage(taken, 1, List.of(camp.club.signed(ANNAS, 0, transfer(BENS, 5))));

        for (StoredPartner parent :
                List.of(club.stored(), club.club.fork().state().partner(club.pledge()))) {
            assertThat(Stream.of(again, other).map(page -> JournalRules.fits(parent, page)))
                    .containsExactly(false, true);
        }
    }

    @Test
    void bothSidesSeeThatARestoredChildLacksAPaymentAndAnEndPaysWhatWasReported() {
        LinkedClub restored = family().get(1);
        restored.take(club.letter(restored));
        Letter early = camp.letter(club);
        camp.club.must(ANNAS, transfer(BENS, 5));
        club.take(camp.letter(club));
        assertThat(List.of(seesLoss(club, early), seesLoss(club, camp.letter(club)), seesLoss(camp, club.letter(camp))))
                .containsOnly(false);
        restored.club.grow(20);

        for (int length = 0; length < 3; length++) {
            assertThat(seesLoss(club, restored.letter(club))).isTrue();
            assertThat(seesLoss(restored, club.letter(restored))).isTrue();
            restored.club.must(ANNAS, transfer(BENS, 7));
        }
        club.exchange(restored);
        assertThat(club.stored().journal().taken()).isEqualTo(1);
        assertThat(seesLoss(restored, club.letter(restored))).isTrue();

        assertThat(club.end(EVE)).isEmpty();
        club.exchange(restored);
        assertThat(restored.stored().status().hasEnded()).isTrue();
        outlastNotice(club);
        club.collect();
        assertThat(Stream.of(ANNA, BEN).map(club.club::shown)).containsExactly(995L, 1_005L);
    }

    /** Ben's deposit of 20 is lost on one side, and then Anna deposits. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 5", "true, 20", "true, 30", "false, 0", "false, 20"})
    void aLostDepositShowsOnBothSidesAndAnEndRepaysAll(boolean isParentRestored, long units) {
        CheckedChildTest backup = new CheckedChildTest();
        backup.deposit();
        backup.club.exchange(backup.camp);
        Letter oldOfClub = club.letter(camp);
        Letter oldOfCamp = camp.letter(club);
        assertThat(club.pay(BEN, BENS, 20)).isEmpty();
        club.exchange(camp);
        assertThat(seesLoss(club, oldOfCamp) || seesLoss(camp, oldOfClub)).isFalse();
        LinkedClub parent = isParentRestored ? backup.club : club;
        LinkedClub child = isParentRestored ? camp : backup.camp;
        (isParentRestored ? parent : child).club.grow(20);
        if (units > 0) {
            assertThat(parent.pay(ANNA, ANNAS, units)).isEmpty();
        }

        assertDiverged(parent, child, units);

        assertThat(parent.end(EVE)).isEmpty();
        parent.exchange(child);
        outlastNotice(parent);
        parent.collect();
        assertThat(Stream.of(ANNA, BEN).map(parent.club::shown)).containsOnly(1_000L);
    }

    @ParameterizedTest
    @CsvSource({"true, 5", "true, 20", "true, 30", "false, 20"})
    void aLostPaymentShowsBetweenPartnersAndInAPlainChild(boolean arePartners, long units) {
        List<LinkedClub> pair = arePartners ? LinkedClub.partners() : LinkedClub.family();
        LinkedClub restored = (arePartners ? LinkedClub.partners() : LinkedClub.family()).get(0);
        assertThat(pair.get(0).pay(BEN, BEN, 20)).isEmpty();
        pair.get(0).exchange(pair.get(1));
        restored.club.grow(20);
        assertThat(restored.pay(ANNA, ANNA, units)).isEmpty();

        assertDiverged(restored, pair.get(1), units);
    }

    private static void assertDiverged(LinkedClub sender, LinkedClub receiver, long underWay) {
        sender.exchange(receiver);
        assertThat(sender.stored().underWay()).isEqualTo(underWay);
        assertThat(seesLoss(sender, receiver.letter(sender))).isTrue();
        assertThat(seesLoss(receiver, sender.letter(receiver))).isTrue();
    }

    private static boolean seesLoss(LinkedClub side, Letter letter) {
        return new TheirHistory(letter).differs(side.club.state(), side.partner());
    }

    @Test
    void bothSidesRefuseAChildWhosePaymentsDoNotSayThatItIsChecked() {
        ClubFixture plain = new ClubFixture("plain", RULES, 1);

        assertThat(club.act(FOUNDER, open(club.club, plain, Partnership.Role.PARENT, SILENCE)))
                .contains(Fault.CHECKED_CHILD);
        assertThat(plain.send(FOUNDER, Payload.Pledging.of(open(plain, club.club, Partnership.Role.CHILD, SILENCE))))
                .contains(Fault.CHECKED_CHILD);
    }

    @Test
    void noKeyPaysItsOwnAddressInTheParent() {
        assertThat(camp.pay(ANNAS, ANNAS, 5)).contains(Fault.CHECKED_CHILD);
        assertThat(camp.pay(ANNAS, ANNA, 5)).isEmpty();
    }

    @Test
    void itNeedsVersionFourAndANetworkOfItsOwn() {
        ClubFixture old = LinkedClub.funded("old");

        assertThat(old.send(FOUNDER, Payload.Pledging.of(open(old, camp.club, Partnership.Role.PARENT, SILENCE))))
                .contains(Fault.RULES_TOO_OLD);
        assertThat(club.act(FOUNDER, open(club.club, camp.club, Partnership.Role.PARENT, NOTICE)))
                .contains(Fault.CHECKED_CHILD);
    }
}
