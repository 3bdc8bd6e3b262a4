package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;

final class TabsTest {
    private final ClubFixture club = LinkedClub.funded("club");
    private final long untilMillis = club.state().clockMillis() + 60_000;
    private final Tab tab =
            new Tab(ANNA.publicKey(), address(CLEO), ANNA.publicKey(), Amount.of(400), untilMillis, 3 * 3_600_000, 1);

    @BeforeEach
    void open() {
        club.must(ANNA, Payload.Pledging.of(new PledgeAct.OpenTab(tab)));
    }

    private PledgeAct settlement(KeyPair signer, long paid, long total, boolean closes) {
        return new PledgeAct.Settle(
                tab, paid, Optional.of(Cheque.sign(tab.id(), Amount.of(total), Amount.of(1), signer)), closes);
    }

    private Optional<Fault> claim(ClubFixture ledger, PledgeAct act) {
        return ledger.send(tab.pledge().collector(), Payload.Pledging.free(act));
    }

    @Test
    void theLatestChequePaysWhatIsNotPaidYet() {
        assertThat(claim(club, settlement(ANNA, 0, 100, false))).isEmpty();
        assertThat(claim(club, settlement(ANNA, 0, 100, false))).contains(Fault.CLAIM_OUTDATED);
        assertThat(claim(club, settlement(BEN, 100, 400, false))).contains(Fault.TRANSACTION_FORGED);
        assertThat(claim(club, settlement(ANNA, 100, 130, false))).isEmpty();

        assertThat(Stream.of(ANNA, CLEO).map(club::shown)).containsExactly(600L, 130L);
    }

    @Test
    void onlyThePayeeClosesBeforeANotice() {
        PledgeAct closing = settlement(ANNA, 0, 130, true);

        assertThat(claim(club, closing)).contains(Fault.PLEDGE_NOT_OVER);
        assertThat(club.send(ANNA, Payload.Pledging.of(closing))).contains(Fault.PLEDGE_NOT_OVER);
        club.must(CLEO, Payload.Pledging.of(closing));

        assertThat(Stream.of(ANNA, CLEO).map(club::shown)).containsExactly(870L, 130L);
        assertThat(claim(club, settlement(ANNA, 130, 140, false))).contains(Fault.PLEDGE_CLOSED);
        assertThat(club.send(ANNA, Payload.Pledging.of(new PledgeAct.OpenTab(tab))))
                .contains(Fault.PLEDGE_EXISTS);
    }

    @Test
    void theRestReturnsAfterANoticeThatAnOutageDoesNotShorten() {
        Payload notice = Payload.Pledging.of(new PledgeAct.Notice(tab));
        assertThat(club.send(ANNA, notice)).contains(Fault.PLEDGE_NOT_OVER);
        LinkedClub.rest(club, Duration.ofHours(1));
        assertThat(club.send(BEN, notice)).contains(Fault.PLEDGE_OF_OTHERS);
        club.must(ANNA, notice);

        club.skip(Duration.ofDays(30));
        assertThat(PledgeClaims.due(club.state(), tab)).isEmpty();
        assertThat(claim(club, settlement(ANNA, 0, 50, false))).isEmpty();
        LinkedClub.rest(club, Duration.ofHours(5));

        assertThat(claim(club, PledgeClaims.due(club.state(), tab).orElseThrow()))
                .isEmpty();
        assertThat(Stream.of(ANNA, CLEO).map(club::shown)).containsExactly(950L, 50L);
    }

    @Test
    void aChequeOutlivesTheKeyAndTheMembershipOfItsPayerAndTwoForks() {
        assertThat(claim(club, settlement(ANNA, 0, 100, false))).isEmpty();
        club.setKeys(ANNA, Signers.of(EVE.publicKey()), Duration.ZERO);
        club.remove(ANNA);

        ClubFixture fork = club.fork().fork();

        assertThat(claim(fork, settlement(ANNA, 100, 400, true))).isEmpty();
        assertThat(Stream.of(ANNA, CLEO).map(fork::shown)).containsExactly(600L, 400L);
    }

    @Test
    void thePayeeStillSettlesWhenThePayerHasUsedUpTheFreeClaims() {
        for (int total = 1; total <= Tab.FREE_CLAIMS_MAX; total++) {
            assertThat(claim(club, settlement(ANNA, total - 1, total, false))).isEmpty();
        }
        PledgeAct latest = settlement(ANNA, Tab.FREE_CLAIMS_MAX, 390, false);

        assertThat(claim(club, latest)).contains(Fault.FREE_CLAIMS_USED_UP);
        club.must(CLEO, Payload.Pledging.of(latest));
        assertThat(club.shown(CLEO)).isEqualTo(390);
    }
}
