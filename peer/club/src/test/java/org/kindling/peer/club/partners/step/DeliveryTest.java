package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.club.partners.step.PostFixture.assertFails;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.api.pledge.ExitChoice;
import org.kindling.peer.club.ChainPeer.Trait;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.pledge.ChildExit;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Letter;

/** What must not hold up the payments of a partner, or the balances of a child. */
final class DeliveryTest {
    private static final KeyPair GUEST = BlockFixture.key("guest");

    private PostFixture club;
    private PostFixture other;

    private static PublicKey guest(int number) {
        return new PublicKey(
                Hash.sha256(new byte[] {(byte) number, (byte) (number >> 8)}).bytes());
    }

    private void link(List<LinkedClub> both) {
        club = new PostFixture(both.get(0));
        other = new PostFixture(both.get(1));
    }

    /** Anna has all her 1,000 units in it. */
    private void openChild() {
        link(LinkedClub.family());
        assertThat(club.side.pay(ANNA, ANNA, 1_000)).isEmpty();
        other.side.take(club.side.letter(other.side));
    }

    private void endChild() {
        other.locate();
        assertThat(other.side.end(EVE)).isEmpty();
    }

    private List<PublicKey> claimants(byte[] ofClub, boolean isOperator) throws MalformedException {
        Letter letter = Letter.decode(ofClub);
        Letter.Wish wish = new Letter.Wish(
                letter.wish().since(),
                letter.wish().electorate(),
                0,
                Optional.of(other.peer.view().head().stateRoot()));
        Letter asking = new Letter(letter.pledge(), letter.password(), wish, letter.evidence(), List.of(), List.of());
        return Letter.decode(other.take(asking.encoded(), isOperator).value().orElseThrow()).balances().stream()
                .map(balance -> balance.choice().account())
                .toList();
    }

    @Test
    void aPaymentArrivesAtAClubThatHasANewerPartner() {
        link(LinkedClub.partners());
        PledgeAct newer =
                LinkedClub.introduction(club.side.club, 9).accept(Charter.of(other.side.club.spec()), "newer");
        assertThat(other.side.act(ClubFixture.FOUNDER, newer)).isEmpty();
        assertThat(club.side.pay(ANNA, CLEO, 70)).isEmpty();

        other.take(club.letter(), false);
        other.grow(1);

        assertThat(other.side.club.shown(CLEO)).isEqualTo(70);
    }

    @Test
    void aPaymentArrivesBehindAnotherTransactionOfTheCollector() {
        link(LinkedClub.partners());
        other.peer.waiting.add(
                other.side.club.signed(other.side.pledge().collector(), 0, new Payload.Notarisation(Hash.ZERO)));
        assertThat(club.side.pay(ANNA, CLEO, 70)).isEmpty();

        other.take(club.letter(), false);
        other.grow(1);

        assertThat(other.side.club.shown(CLEO)).isEqualTo(70);
    }

    @Test
    void aChildThatCouldNotWriteItsBalancesTriesAgain() {
        openChild();
        endChild();
        other.pass(0);
        other.isIndexBehind = true;
        club.runWith(other, 6);
        assertThat(club.side.club.shown(ANNA)).isZero();

        other.isIndexBehind = false;
        club.runWith(other, 3);

        assertThat(club.side.club.shown(ANNA)).isEqualTo(1_000);
    }

    @Test
    void anOldLetterDoesNotMakeTheLastCopyForgetTheEnd() throws MalformedException {
        openChild();
        other.peer.traits.addAll(List.of(Trait.MEMBER, Trait.UNLINKED));
        byte[] old = club.letter();
        assertThat(club.side.end(EVE)).isEmpty();

        other.take(club.letter(), false);

        assertThat(claimants(old, false)).containsExactly(ANNA.publicKey());
    }

    @Test
    void anExitNamesAGuestThatHasPaidAndAMemberThatHasNot() throws MalformedException {
        KeyPair silent = BlockFixture.key("silent");
        openChild();
        assertThat(other.side.club.decide(silent, Optional.of(MemberRole.MEMBER), /* isNotice= */ false))
                .isEmpty();

        other.side.club.must(ANNA, transfer(GUEST, 1_000));
        other.side.club.must(GUEST, transfer(silent, 5));

        assertThat(claimants(club.letter(), true)).containsExactlyInAnyOrder(GUEST.publicKey(), silent.publicKey());
    }

    /** More accounts without a known key than fit one letter. */
    private List<Address> openLargeChild() {
        List<Address> guests =
                IntStream.range(0, 513).mapToObj(i -> Address.of(guest(i))).toList();
        openChild();
        for (int first = 0; first < guests.size(); first += Payload.Transfer.PAYMENTS_MAX) {
            other.side.club.must(
                    ANNA,
                    new Payload.Transfer(guests.stream()
                            .skip(first)
                            .limit(Payload.Transfer.PAYMENTS_MAX)
                            .map(guest -> new Payment(guest, Amount.of(1)))
                            .toList()));
        }
        return guests;
    }

    @Test
    void aParentThatOnlyListensGetsEveryBalanceOfALargeChild() throws MalformedException {
        List<Address> guests = openLargeChild();
        club.locate();
        assertThat(other.side.end(EVE)).isEmpty();
        club.runWith(other, 8);
        List<byte[]> answers = new ArrayList<>();

        for (int second = 0; second < 180; second += 10) {
            club.pass(10_000);
            other.pass(10_000);
            club.calls.forEach(
                    call -> call.outcome().whenDone(done -> done.value().ifPresent(answers::add)));
            club.reach(other);
        }

        answers.removeIf(answer -> answer.length == 0);
        Set<Address> told = new HashSet<>();
        for (byte[] answer : answers) {
            told.addAll(
                    ChildExit.unnamed(Letter.decode(answer), club.side.stored().root())
                            .keySet());
        }
        assertThat(guests).filteredOn(guest -> !told.contains(guest)).isEmpty();
        assertThat(answers).as("about one letter a minute").hasSizeLessThan(6);
    }

    @Test
    void aLargeChildTellsEveryBalanceInTurn() throws MalformedException {
        List<Address> guests = openLargeChild();
        endChild();
        club.runWith(other, 8);

        Set<Address> told = new HashSet<>();
        for (int minute = 0; minute < 2; minute++) {
            other.pass(60_000);
            for (PostFixture.Call call : other.calls) {
                Letter letter = Letter.decode(call.envelope().letter().toArray());
                told.addAll(ChildExit.unnamed(letter, club.side.stored().root()).keySet());
            }
            other.reach(club);
        }

        assertThat(told).isEqualTo(Set.copyOf(guests));
    }

    @Test
    void aPeerKeepsAsManyChoicesAsFitALetter() {
        Function<PublicKey, ExitChoice> same =
                key -> new ExitChoice(key, Address.of(key).text("kd"), List.of());
        openChild();
        other.choices = IntStream.range(1, Letter.BALANCES_MAX)
                .mapToObj(DeliveryTest::guest)
                .map(same)
                .toList();

        assertThat(other.ask(post -> post.choose(same.apply(ANNA.publicKey()))).failure())
                .isEmpty();
        assertFails(
                other.ask(post -> post.choose(same.apply(CLEO.publicKey()))),
                PostFailure.Reason.CHOICE_REFUSED,
                "another peer");
    }
}
