package org.kindling.peer.club.claims.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.club.ChainPeer;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.ledger.Payload;

final class StandingOrdersTest {
    @Test
    void withoutValidatorsTheMinersCollectDues() {
        ClubFixture club = new ClubFixture();
        assertThat(club.answer(ANNA, ClubFixture.dues(ANNA), Payload.Answer.Action.ACCEPT))
                .isEmpty();
        PeerView voting = new ChainPeer(club).view();
        PeerView mined = (PeerView) Proxy.newProxyInstance(
                PeerView.class.getClassLoader(),
                new Class<?>[] {PeerView.class},
                (view, method, arguments) ->
                        method.getName().equals("spec") ? BlockFixture.SPEC : method.invoke(voting, arguments));

        assertThat(new StandingOrders(() -> true).isOwnJob(mined)).isTrue();
        assertThat(new StandingOrders(() -> false).isOwnJob(mined)).isFalse();
    }
}
