package org.kindling.peer.core.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;
import static org.kindling.peer.core.books.ClubFixture.EVE;
import static org.kindling.peer.core.books.ClubFixture.VALIDATORS;
import static org.kindling.peer.core.books.ClubFixture.address;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** A block id covers all earlier transactions, evidence and states. A changed one means changed rules. */
final class PledgeHistoryTest {
    private static Stream<String> heads(List<LinkedClub> both) {
        return both.stream()
                .map(side -> side.club.chain().chain().headHeader().id().hex());
    }

    @Test
    void twoPartnersWithATabEndInTheseBlocks() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        Tab tab = new Tab(ANNA.publicKey(), address(BEN), ANNA.publicKey(), Amount.of(40), 0, 1_000, 0);
        Cheque cheque = Cheque.sign(tab.id(), Amount.of(9), Amount.of(4), ANNA);
        assertThat(chess.act(ANNA, new PledgeAct.OpenTab(tab))).isEmpty();
        assertThat(chess.act(BEN, new PledgeAct.Settle(tab, 0, Optional.of(cheque), false)))
                .isEmpty();
        assertThat(chess.act(ANNA, new PledgeAct.Notice(tab))).isEmpty();
        chess.club.remove(VALIDATORS.get(1));
        chess.club.grow(8);
        assertThat(chess.pay(ANNA, CLEO, 12)).isEmpty();
        chess.exchange(both.get(1));
        assertThat(chess.pay(ANNA, CLEO, 30)).isEmpty();
        assertThat(chess.end(EVE)).isEmpty();
        chess.exchange(both.get(1));

        assertThat(heads(both))
                .containsExactly(
                        "3a0aed4a8390b017b243772452cca45351b4889b96a498d33a1f225663733468",
                        "7ca80795ee63c7023e157e336538c474b05cd22f92bfff9e718fa82e1d522653");
    }

    @Test
    void aParentAndItsChildEndInTheseBlocks() {
        List<LinkedClub> both = LinkedClub.family();
        LinkedClub club = both.get(0);
        LinkedClub camp = both.get(1);
        assertThat(club.pay(ANNA, ANNA, 300)).isEmpty();
        club.exchange(camp);
        camp.club.must(ANNA, transfer(BEN, 100));
        assertThat(camp.end(EVE)).isEmpty();
        club.exchange(camp);
        club.take(camp.exit(club, List.of(PledgeAct.Choice.same(BEN.publicKey()))));

        assertThat(heads(both))
                .containsExactly(
                        "33006b4e9e61af99601c5b2138a862bc3725faba57ea5da465c9236c54e955f5",
                        "2c4c73bdddfb13be00f0acdfc40a86b026437428b296b93e718d0f026a7c3915");
    }
}
