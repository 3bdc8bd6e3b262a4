package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.address;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.proof.Letter;

final class SideTest {
    @Test
    void noCommandWaitsForAPaymentThatOnlyAnUpgradeLetsIn() {
        List<LinkedClub> both = LinkedClub.partners();
        LinkedClub chess = both.get(0);
        LinkedClub rowing = both.get(1);
        Remittance gift =
                new Remittance(address(ANNA), "", address(BEN), Amount.of(6), "Gift" + Character.toString(0x13439));
        assertThat(chess.act(ANNA, new PledgeAct.Send(chess.pledge(), gift, "")))
                .isEmpty();
        Letter letter = chess.letter(rowing);

        Side.News before = new Side.News(letter, rowing.stored());
        rowing.club.upgrade(new RuleSet(4, ClubFixture.THIRD.idleMillis()));
        Side.News after = new Side.News(letter, rowing.stored());

        assertThat(before.exists()).isFalse();
        assertThat(before.hold().orElseThrow()).contains("kindling network upgrade");
        assertThat(after.exists()).isTrue();
        assertThat(after.hold()).isEmpty();
    }
}
