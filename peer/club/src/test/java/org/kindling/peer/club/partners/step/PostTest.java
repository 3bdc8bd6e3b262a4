package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.club.partners.step.PostFixture.assertFails;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.club.ChainPeer.Trait;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.Letter;

/** The posts of two partners. Only chess has a URL of the other. */
final class PostTest {
    private static final Hash WRONG = Hash.sha256(new byte[1]);

    private final List<LinkedClub> both = LinkedClub.partners();
    private final PostFixture chess = new PostFixture(both.get(0));
    private final PostFixture rowing = new PostFixture(both.get(1));

    @BeforeEach
    void locate() {
        chess.locate();
    }

    @ParameterizedTest
    @CsvSource({"true, 20", "false, 5", "false, 20", "false, 30"})
    void aPeerThatLagsThroughTheEndWarnsOnlyIfItsLedgerHasOtherPayments(boolean isSame, long units) {
        PostFixture lagging = new PostFixture(LinkedClub.partners().get(0));
        assertThat(chess.side.pay(BEN, BEN, 20)).isEmpty();
        chess.runWith(rowing, 6);
        lagging.grow(20);
        lagging.take(rowing.letter(), true);
        assertThat(lagging.contact().problem().orElseThrow()).contains("disagree about past payments");

        assertThat(lagging.side.pay(isSame ? BEN : ANNA, BEN, units)).isEmpty();
        assertThat(lagging.side.end(ClubFixture.EVE)).isEmpty();
        lagging.grow(6);

        assertThat(lagging.contact().problem().orElse("").contains("disagreed"))
                .as("it warns")
                .isEqualTo(!isSame);
    }

    /** A request that knows the present answer of rowing. */
    private Function<Post, Pending<byte[]>> listening() throws MalformedException {
        byte[] letter = chess.letter();
        rowing.grow(2);
        Letter answer = Letter.decode(rowing.take(letter, false).value().orElseThrow());
        Hash mark = LetterWriter.mark(answer, rowing.side.partner().open().terms());
        return post -> post.exchange(letter, Optional.of(mark), false);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void paymentsArriveOnceInBothDirectionsWheneverThePeersRestart(int blocks) {
        assertThat(chess.side.pay(ANNA, CLEO, 70)).isEmpty();
        assertThat(rowing.side.pay(BEN, CLEO, 20)).isEmpty();

        chess.runWith(rowing, blocks);
        rowing.restart(1);
        chess.restart(1);
        chess.runWith(rowing, 6);

        assertThat(both).extracting(side -> side.club.shown(CLEO)).containsExactly(20L, 70L);
        assertThat(both).extracting(side -> side.stored().underWay()).containsOnly(0L);
        assertThat(List.of(chess, rowing)).allSatisfy(post -> {
            assertThat(post.notes).isEmpty();
            assertThat(post.contact().last()).isPresent();
            assertThat(post.contact().runsUntil()).isEmpty();
            assertThat(post.contact().problem()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, true, 2", "PLAIN, false, 2", "MEMBER, true, 12"})
    void aPaymentInAQuietExchangeIsCarriedAtOnceOrByAStandIn(Trait trait, boolean isFromCaller, int blocks) {
        chess.peer.traits.add(trait);
        chess.runWith(rowing, 11);
        ClubFixture target = (isFromCaller ? rowing : chess).side.club;

        assertThat((isFromCaller ? chess : rowing).side.pay(ANNA, CLEO, 70)).isEmpty();

        chess.runWith(rowing, blocks - 1);
        assertThat(target.shown(CLEO)).isZero();
        chess.runWith(rowing, 1);
        assertThat(target.shown(CLEO)).isEqualTo(70);
    }

    @ParameterizedTest
    @CsvSource({"1, 20000", "10, 2000"})
    void aRequestWithoutNewsIsHeldAndThenAnsweredEmpty(int speed, long holdMillis) throws MalformedException {
        rowing.restart(speed);
        Pending<byte[]> answer = rowing.ask(listening());

        rowing.pass(holdMillis - 1);
        assertThat(answer.isDone()).isFalse();
        rowing.pass(1);
        assertThat(answer.value().orElseThrow()).isEmpty();
    }

    @Test
    void heldRequestsAreBoundedAndEndWithThePeer() throws MalformedException {
        Function<Post, Pending<byte[]>> request = listening();
        rowing.ask(request);
        rowing.pass(20_000);

        List<Pending<byte[]>> answers =
                Stream.generate(() -> rowing.ask(request)).limit(257).toList();

        assertThat(answers).filteredOn(Pending::isDone).containsExactly(answers.get(256));
        rowing.restart(1);
        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.value().orElseThrow()).isEmpty());
    }

    @Test
    void strangersGetNoLetter() throws MalformedException {
        Letter good = Letter.decode(chess.letter());
        Letter guessed = new Letter(good.pledge(), WRONG, good.wish(), good.evidence(), List.of(), List.of());
        Letter other =
                new Letter(new Pledge(WRONG), good.password(), good.wish(), good.evidence(), List.of(), List.of());

        assertThat(rowing.ask(post -> post.admit(good.password())).value()).contains(good.pledge());
        for (Pending<?> refused : List.of(
                rowing.ask(post -> post.admit(WRONG)),
                rowing.take(guessed.encoded(), false),
                rowing.take(other.encoded(), true))) {
            assertFails(refused, PostFailure.Reason.UNKNOWN_PARTNERSHIP, "another partnership");
        }
        assertThat(rowing.take(new byte[] {1, 2, 3}, false).failure()).containsInstanceOf(MalformedException.class);
        assertThat(rowing.contact()).isEqualTo(Post.Contact.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "unknown-partnership, has to accept",
        "busy, cannot be reached: it answers with status 403 (busy); ask that club"
    })
    void aFailedCallIsAProblemUnlessTheOtherSideCalls(String code, String words) {
        chess.pass(0);

        chess.step(new PostEvent.Failed(chess.calls.remove().outcome(), new Refusal(403, code)));

        assertThat(chess.contact().problem().orElseThrow()).contains("http://other.invalid", "'rowing'", words);
        chess.take(rowing.letter(), true);
        assertThat(chess.contact().problem()).isPresent();
        chess.take(rowing.letter(), false);
        chess.pass(59_999);
        assertThat(chess.contact().problem()).isEmpty();
        chess.pass(1);
        assertThat(chess.contact().problem()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPostedLetterDoesNotHideThatTheUrlAnswersWithUntrustedOnes(boolean isFetched) {
        assertThat(chess.side.pay(ANNA, BEN, 1)).isEmpty();
        byte[] foreign = chess.letter();

        if (isFetched) {
            chess.step(new PostEvent.Done<>(chess.calls.remove().outcome(), foreign));
        } else {
            chess.take(foreign, false);
        }

        assertThat(chess.contact().problem().orElseThrow()).contains("not signed", "kindling partner end rowing");
        assertThat(chess.contact().last()).isEmpty();
        chess.take(rowing.letter(), true);
        assertThat(chess.contact().problem().isPresent()).isEqualTo(isFetched);
        chess.runWith(rowing, 2);
        assertThat(chess.contact().problem()).isEmpty();
    }

    @Test
    void aLetterWhoseClaimsWereRefusedIsFetchedAgain() {
        assertThat(rowing.side.pay(BEN, CLEO, 20)).isEmpty();
        chess.verdict = new Verdict.Rejected(Fault.TOO_FAST);
        chess.runWith(rowing, 5);
        assertThat(chess.notes).hasSize(3);

        chess.verdict = Verdict.ACCEPTED;
        chess.runWith(rowing, 5);

        assertThat(chess.side.club.shown(CLEO)).isEqualTo(20);
    }

    @Test
    void aDisputedTextHoldsBackPaymentsUntilTheUpgradeButNoConfirmation() {
        Remittance gift =
                new Remittance(address(BEN), "", address(CLEO), Amount.of(20), "Gift" + Character.toString(0x13439));
        assertThat(rowing.side.act(BEN, new PledgeAct.Send(rowing.side.pledge(), gift, "")))
                .isEmpty();
        assertThat(chess.side.pay(ANNA, CLEO, 7)).isEmpty();
        chess.runWith(rowing, 15);
        assertThat(chess.side.stored().underWay()).isZero();
        assertThat(chess.side.club.shown(CLEO)).isZero();
        assertThat(chess.contact().problem().orElseThrow()).contains("rare character", "kindling network upgrade");

        chess.side.club.upgrade(new RuleSet(4, ClubFixture.THIRD.idleMillis()));
        chess.grow(10);

        assertThat(chess.side.club.shown(CLEO)).isEqualTo(20);
        assertThat(chess.contact().problem()).isEmpty();
    }

    @Test
    void onlyKnownPartnershipsGoOnWhileTheIndexLags() {
        assertThat(chess.side.pay(ANNA, CLEO, 70)).isEmpty();
        rowing.isIndexBehind = true;
        assertFails(rowing.take(chess.letter(), false), PostFailure.Reason.BUSY, "");
        rowing.isIndexBehind = false;
        rowing.pass(0);

        rowing.isIndexBehind = true;
        chess.runWith(rowing, 3);

        assertThat(rowing.side.club.shown(CLEO)).isEqualTo(70);
    }

    @Test
    void aPeerWithoutAFinalStateProvesNothingButStillFetches() {
        Function<Post, Pending<LedgerProof>> proof = post -> post.prove(state -> state.account(address(ANNA)));
        LedgerProof before = chess.ask(proof).value().orElseThrow();
        assertThat(before.charter()).isPresent();
        assertThat(before.accounts()).extracting(AccountPath::address).containsExactly(address(ANNA));
        assertThat(rowing.side.pay(BEN, CLEO, 20)).isEmpty();

        chess.peer.traits.add(Trait.UNPROVEN);
        chess.runWith(rowing, 3);

        assertFails(chess.ask(proof), PostFailure.Reason.NO_FINAL_STATE, "final block");
        assertFails(
                chess.ask(post -> post.letter(chess.side.partner())), PostFailure.Reason.NO_FINAL_STATE, "final block");
        assertThat(chess.side.club.shown(CLEO)).isEqualTo(20);
    }

    @Test
    void callsEndOnceBothSidesHaveEnded() {
        assertThat(chess.side.end(EVE)).isEmpty();
        chess.runWith(rowing, 6);

        for (LinkedClub side : both) {
            side.collect();
            assertThat(side.stored().stage()).isEqualTo(Partnership.Stage.ENDED);
            chess.runWith(rowing, 3);
            chess.pass(600_000);
            assertThat(chess.calls).hasSize(side.equals(chess.side) ? 1 : 0);
        }
    }
}
