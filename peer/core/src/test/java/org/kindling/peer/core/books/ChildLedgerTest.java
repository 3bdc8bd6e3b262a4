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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.proof.Letter;

final class ChildLedgerTest {
    private static final KeyPair GUEST = BlockFixture.key("guest");

    private final List<LinkedClub> both = LinkedClub.family();
    private final LinkedClub club = both.get(0);
    private final LinkedClub camp = both.get(1);

    /** Anna has 300 in the camp. */
    @BeforeEach
    void deposit() {
        assertThat(club.pay(ANNA, ANNA, 300)).isEmpty();
        club.exchange(camp);
    }

    private static List<PledgeAct.Choice> unsigned(KeyPair... accounts) {
        return Stream.of(accounts)
                .map(key -> PledgeAct.Choice.same(key.publicKey()))
                .toList();
    }

    private PledgeAct.Choice signed(KeyPair account, KeyPair payee, KeyPair signer) {
        Hash digest = PledgeAct.Choice.digest(camp.pledge(), account.publicKey(), address(payee));
        return new PledgeAct.Choice(
                account.publicKey(),
                address(payee),
                List.of(new Recovery.Approval(signer.publicKey(), signer.sign(digest))));
    }

    @Test
    void aChildHasNoUnitsButDeposits() {
        Tab tab = new Tab(ANNA.publicKey(), address(BEN), ANNA.publicKey(), Amount.of(1), 0, 1_000, 0);
        ClubFixture used = LinkedClub.funded("used");

        assertThat(camp.club.shown(FOUNDER)).isZero();
        assertThat(camp.club.send(FOUNDER, Payload.Configure.of(Setting.CREDIT_LIMIT, 5)))
                .contains(Fault.CHILD_LEDGER);
        assertThat(camp.act(ANNA, new PledgeAct.OpenTab(tab))).contains(Fault.CHILD_LEDGER);
        assertThat(used.send(FOUNDER, Payload.Pledging.of(LinkedClub.kin(used, club.club, Partnership.Role.CHILD))))
                .contains(Fault.BALANCE_TOO_LOW);
    }

    @Test
    void anOrderlyEndFreezesTheChildAndPaysAtOnce() {
        camp.club.must(ANNA, transfer(BEN, 100));
        assertThat(camp.pay(BEN, CLEO, 40)).isEmpty();
        assertThat(club.pay(ANNA, ANNA, 9)).isEmpty();

        assertThat(club.end(EVE)).isEmpty();
        club.exchange(camp);
        assertThat(camp.club.send(ANNA, transfer(BEN, 1))).contains(Fault.CHILD_ENDED);
        club.take(camp.exit(club, unsigned(ANNA, BEN, CLEO)));

        assertThat(Stream.of(ANNA, BEN, CLEO).map(club.club::shown)).containsExactly(900L, 1_060L, 40L);
        assertThat(club.stored().stage()).isEqualTo(Partnership.Stage.ENDED);
    }

    @Test
    void aLaterStateReplacesAnOldOneAndEachIsPaidOnce() {
        Letter old = camp.letter(club);
        camp.club.must(ANNA, transfer(BEN, 100));
        Letter last = camp.letter(club);
        assertThat(club.end(BEN)).contains(Fault.PLEDGE_NOT_OVER);
        LinkedClub.rest(club.club, Duration.ofDays(31));
        assertThat(club.end(BEN)).isEmpty();

        club.take(old);
        club.take(last);
        club.take(old);
        LinkedClub.rest(club.club, Duration.ofDays(15));
        Letter answer = camp.exit(club, unsigned(ANNA));
        PledgeAct exit = club.next(answer).orElseThrow();
        club.take(answer);

        assertThat(club.claim(exit)).contains(Fault.CLAIM_OUTDATED);
        LinkedClub fork = new LinkedClub(club.club.fork().fork(), club.pledge());
        fork.take(camp.exit(fork, unsigned(ANNA, BEN)));
        assertThat(Stream.of(ANNA, BEN).map(fork.club::shown)).containsExactly(900L, 1_100L);
    }

    @Test
    void aReplacedKeyAndAGuestArePaidWhereTheirSignersChoose() {
        camp.club.must(ANNA, transfer(GUEST, 20));
        camp.club.setKeys(ANNA, Signers.of(EVE.publicKey()), Duration.ZERO);
        assertThat(camp.end(EVE)).isEmpty();
        club.exchange(camp);

        club.take(camp.exit(club, unsigned(ANNA, GUEST)));
        club.take(camp.exit(club, List.of(signed(ANNA, ANNA, ANNA))));
        assertThat(club.stored().held()).isEqualTo(300);
        club.take(camp.exit(club, List.of(signed(ANNA, CLEO, EVE), signed(GUEST, BEN, GUEST))));

        assertThat(Stream.of(ANNA, BEN, CLEO).map(club.club::shown)).containsExactly(700L, 1_020L, 280L);
    }

    @Test
    void aRemovedSignerOfTheTreasuryCannotChooseForIt() {
        camp.club.must(ANNA, transfer(FOUNDER, 50));
        camp.club.setKeys(FOUNDER, new Signers(1, ClubFixture.keysOf(BEN, CLEO)), Duration.ZERO);
        camp.club.remove(BEN);
        assertThat(camp.end(EVE)).isEmpty();
        club.exchange(camp);

        club.take(camp.exit(club, List.of(signed(FOUNDER, BEN, BEN), signed(FOUNDER, CLEO, CLEO))));

        assertThat(Stream.of(BEN, CLEO).map(club.club::shown)).containsExactly(1_000L, 50L);
    }

    @Test
    void aForkThatLacksTheLastDepositStillPaysWhatItHolds() {
        LinkedClub fork = new LinkedClub(club.club.fork(), club.pledge());
        assertThat(club.pay(BEN, BEN, 50)).isEmpty();
        club.exchange(camp);
        assertThat(camp.end(EVE)).isEmpty();

        fork.take(camp.letter(fork));
        fork.take(camp.exit(fork, unsigned(ANNA, BEN)));

        assertThat(Stream.of(ANNA, BEN).map(fork.club::shown)).containsExactly(1_000L, 1_000L);
        assertThat(fork.stored().stage()).isEqualTo(Partnership.Stage.ENDED);
    }

    @Test
    void whatHadLeftTheChildArrivesAfterTheDecision() {
        assertThat(camp.pay(ANNA, CLEO, 40)).isEmpty();
        assertThat(camp.end(EVE)).isEmpty();
        Letter full = camp.letter(club);
        club.take(new Letter(full.pledge(), full.password(), full.wish(), full.evidence(), List.of(), List.of()));

        club.take(camp.exit(club, unsigned(ANNA)));

        assertThat(Stream.of(ANNA, CLEO).map(club.club::shown)).containsExactly(960L, 40L);
    }
}
