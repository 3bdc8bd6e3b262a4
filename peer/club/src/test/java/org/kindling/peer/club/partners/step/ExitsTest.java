package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.club.partners.step.PostFixture.assertFails;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.club.ChainPeer.Trait;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.Letter;

/** The posts of a club and of its camp, in which Anna has 200 units, Ben 80, and a guest 20. */
final class ExitsTest {
    private static final KeyPair GUEST = BlockFixture.key("guest");

    /** Three rests and a minute. */
    private static final long GONE_MILLIS = 10_860_000;

    private final List<LinkedClub> both = LinkedClub.family();
    private final PostFixture club = new PostFixture(both.get(0));
    private final PostFixture camp = new PostFixture(both.get(1));

    @BeforeEach
    void deposit() {
        assertThat(club.side.pay(ANNA, ANNA, 300)).isEmpty();
        camp.side.take(club.side.letter(camp.side));
        camp.side.club.must(ANNA, transfer(BEN, 80));
        camp.side.club.must(ANNA, transfer(GUEST, 20));
    }

    private ExitChoice choice(KeyPair account, KeyPair payee, KeyPair... signers) {
        Hash digest = PledgeAct.Choice.digest(camp.side.pledge(), account.publicKey(), address(payee));
        return new ExitChoice(
                account.publicKey(),
                address(payee).text("kd"),
                Stream.of(signers)
                        .map(key -> new ExitChoice.Approval(
                                key.publicKey(), key.sign(digest).bytes().hex()))
                        .toList());
    }

    private Pending<ExitChoice> choose(ExitChoice choice) {
        return camp.ask(post -> post.choose(choice));
    }

    /** A letter of the club that asks for the balances in the present state of the camp. */
    private byte[] askingForBalances() throws MalformedException {
        Letter letter = Letter.decode(club.letter());
        Letter.Wish wish = new Letter.Wish(
                letter.wish().since(),
                letter.wish().electorate(),
                0,
                Optional.of(camp.peer.view().head().stateRoot()));
        return new Letter(letter.pledge(), letter.password(), wish, letter.evidence(), List.of(), List.of()).encoded();
    }

    private List<Long> balances(byte[] request, boolean isOperator) throws MalformedException {
        return Letter.decode(camp.take(request, isOperator).value().orElseThrow()).balances().stream()
                .map(balance -> balance.amount().units())
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEndPaysMembersAndThenAGuestThatChoosesWhicheverSideCalls(boolean isCampCalling) {
        (isCampCalling ? camp : club).locate();
        assertThat(choose(choice(BEN, EVE, BEN)).value()).isPresent();
        camp.restart(1);

        assertThat(club.side.end(EVE)).isEmpty();
        club.runWith(camp, 10);
        assertThat(club.side.stored().held()).isEqualTo(20);
        assertThat(choose(choice(GUEST, CLEO, GUEST)).value()).isPresent();
        // A request that is held since before the decision does not ask for balances.
        club.runWith(camp, isCampCalling ? 3 : 20);

        assertThat(Stream.of(ANNA, BEN, CLEO, EVE).map(club.side.club::shown)).containsExactly(900L, 1_000L, 20L, 80L);
        assertThat(club.contact().runsUntil()).isEmpty();
    }

    @Test
    void aKeyThatTheCampNeverSawIsPaidOnceItIsAMemberOfTheClub() {
        camp.locate();
        assertThat(camp.side.end(EVE)).isEmpty();
        club.runWith(camp, 8);

        assertThat(club.side.club.decide(GUEST, Optional.of(MemberRole.MEMBER), false))
                .isEmpty();
        club.grow(6);

        assertThat(club.side.club.shown(GUEST)).isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # first from the operator, then; time between them less three rests and a minute; the notice begins
            false, false,    -1, false
            false, false,     0, true
            false, true,  -9000, true
            true,  false, -9000, true
            """)
    void aStateOfAChildThatMayRunBeginsNoNoticeUnlessTheOperatorShowsIt(
            boolean first, boolean second, long millis, boolean begins) {
        byte[] letter = camp.letter();
        // The clock of the camp is behind.
        club.side.club.skip(Duration.ofMinutes(10));
        club.take(letter, first);
        long heardMillis = club.now();
        club.grow(2);
        assertThat(club.side.end(EVE)).isEmpty();

        club.pass(heardMillis + GONE_MILLIS + millis - club.now());
        club.take(letter, second);

        assertThat(club.contact().problem().orElse("").contains("still runs")).isEqualTo(!first && millis < 0);
        club.grow(1);
        assertThat(club.side.stored().dueMillis() > 0).isEqualTo(begins);
    }

    @ParameterizedTest
    @CsvSource({"false, false, false", "false, true, true", "true, false, true"})
    void aForkTakesTheStateOfASilentChildOnlyIfThatIsFrozenOrFromTheOperator(
            boolean isFrozen, boolean isOperator, boolean isTaken) {
        club.restartAsFork();
        assertThat(club.side.end(EVE)).isEmpty();
        if (isFrozen) {
            assertThat(camp.side.end(EVE)).isEmpty();
        }
        byte[] letter = camp.letter();
        club.take(letter, false);
        club.grow(1);
        club.pass(2 * GONE_MILLIS);

        club.take(letter, isOperator);
        club.grow(1);

        assertThat(Standing.awaitsLastState(club.side.stored())).isEqualTo(!isTaken);
    }

    @Test
    void aChildCountsAsRunningForTwoMinutesAfterAStartAndThenByItsBlocks() {
        club.pass(600_000);
        assertThat(club.contact().runsUntil()).contains(Instant.ofEpochMilli(club.now() + 120_000));

        club.take(camp.letter(), false);

        assertThat(club.contact().runsUntil()).contains(Instant.ofEpochMilli(club.now() + GONE_MILLIS));
        assertThat(club.contact().problem()).isEmpty();
        assertThat(club.peer.waiting).as("the confirmation of the deposit").hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # the copy, and further; the club has ended; the operator asks; balances are shown
            PLAIN,  PLAIN,    false, true,  true
            PLAIN,  PLAIN,    true,  false, false
            PLAIN,  STALLED,  false, false, true
            PLAIN,  UNLINKED, true,  false, false
            MEMBER, PLAIN,    true,  false, false
            MEMBER, UNLINKED, false, false, false
            MEMBER, UNLINKED, true,  false, true
            """)
    void balancesAreShownToTheOperatorOrOnceTheChildHasStopped(
            Trait one, Trait other, boolean hasEnded, boolean isOperator, boolean areShown) throws MalformedException {
        camp.peer.traits.addAll(List.of(one, other));
        if (hasEnded) {
            assertThat(club.side.end(EVE)).isEmpty();
        }

        assertThat(balances(askingForBalances(), isOperator)).isEqualTo(areShown ? List.of(80L, 200L) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 0", "UNLINKED, 1", "STALLED, 1"})
    void aCopyThatMayBeTheLastCallsAtOnce(Trait trait, int calls) {
        for (PostFixture post : List.of(club, camp)) {
            post.locate();
            post.peer.traits.addAll(List.of(Trait.MEMBER, trait));
            post.pass(0);
        }

        assertThat(camp.calls).hasSize(calls);
        assertThat(club.calls).isEmpty();
    }

    @Test
    void theBalancesAndSignersAreThoseOfTheDecidedState() throws MalformedException {
        byte[] earlier = askingForBalances();
        camp.side.club.must(ANNA, transfer(BEN, 5));
        camp.side.club.setKeys(ANNA, Signers.of(EVE.publicKey()), Duration.ZERO);

        assertThat(balances(askingForBalances(), true)).containsExactly(85L, 195L);
        assertThat(balances(earlier, true)).containsExactly(80L, 200L);
        assertFails(choose(choice(ANNA, EVE, EVE)), PostFailure.Reason.CHOICE_REFUSED, "present signers");
    }

    @Test
    void aCopyThatLacksTheStateSaysSoAndLooksAgainAfterHalfAMinute() throws MalformedException {
        byte[] request = askingForBalances();
        camp.blocksMax = 3;
        assertThat(balances(request, true)).isEmpty();
        assertThat(camp.contact().problem().orElseThrow()).contains("later blocks");

        camp.blocksMax = Integer.MAX_VALUE;

        camp.pass(29_999);
        assertThat(balances(request, true)).isEmpty();
        camp.pass(1);
        assertThat(balances(request, true)).hasSize(2);
        assertThat(camp.contact().problem()).isEmpty();
    }

    @Test
    void aLongReplayIsAnsweredWithBusy() throws MalformedException {
        camp.isDiskSlow = true;
        Pending<byte[]> answer = camp.take(askingForBalances(), true);

        camp.pass(20_000);

        assertFails(answer, PostFailure.Reason.BUSY, "try again");
    }

    @Test
    void onlyAChoiceOfTheAccountsSignersIsKept() {
        ExitChoice good = choice(GUEST, CLEO, GUEST);
        KeyPair stranger = BlockFixture.key("stranger");
        Map<String, ExitChoice> refused = Map.of(
                "present signers",
                choice(GUEST, ANNA, ANNA),
                "no account",
                choice(stranger, ANNA, stranger),
                "sign the choice again",
                new ExitChoice(good.account(), address(ANNA).text("kd"), good.approvals()),
                "begins with kd",
                new ExitChoice(good.account(), address(CLEO).text("other"), good.approvals()));

        for (ExitChoice taken : List.of(choice(GUEST, BEN, GUEST), choice(CLEO, CLEO), good, choice(GUEST, GUEST))) {
            assertThat(choose(taken).value()).contains(taken);
        }
        refused.forEach((words, choice) -> assertFails(choose(choice), PostFailure.Reason.CHOICE_REFUSED, words));

        assertThat(camp.choices).containsExactly(good, choice(CLEO, CLEO));
        assertFails(club.ask(post -> post.choose(good)), PostFailure.Reason.CHOICE_REFUSED, "no parent");
    }

    @Test
    void thePagesOfALargeExitTakeTurns() {
        List<Integer> accounts = IntStream.range(0, 1_025).boxed().toList();

        assertThat(Stream.of(3, 4, 5).flatMap(turn -> Exits.page(accounts, turn)))
                .isEqualTo(accounts);
        assertThat(Exits.page(accounts.subList(0, 512), 1)).hasSize(512);
        assertThat(Exits.page(List.of(), 1)).isEmpty();
    }
}
