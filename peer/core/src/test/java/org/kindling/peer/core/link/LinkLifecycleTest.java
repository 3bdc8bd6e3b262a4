package org.kindling.peer.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.PeerFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

class LinkLifecycleTest {
    private static final LinkId CALLER = PeerFixture.inbound(1);
    private static final ChainTip FAR_AHEAD = new ChainTip(Height.of(5), Hash.ZERO, BigInteger.valueOf(1_000));

    private final PeerFixture one = new PeerFixture();

    @Test
    void nothingIsSentBeforeTheOwnHello() {
        one.step(new Event.TimerFired());
        one.connect(CALLER);

        one.hear(CALLER, one.hello(CALLER, FAR_AHEAD));
        int sentBefore = one.sent(CALLER).size();
        one.serve();

        assertThat(sentBefore).isZero();
        assertThat(one.sent(CALLER).get(0)).isInstanceOf(Message.Hello.class);
        assertThat(one.sent(CALLER)).hasAtLeastOneElementOfType(Message.GetHeaders.class);
        assertThat(one.links()).isOne();
    }

    @Test
    void theOldestSilentLinkMakesRoomAndLearnsNoPeers() {
        one.started();
        one.linked(1_000);
        int most = PeerFixture.LIMITS.links().unsettledMax();
        for (int i = 1; i <= most; i++) {
            one.connect(PeerFixture.inbound(i));
        }
        LinkId newcomer = PeerFixture.inbound(most + 1);

        one.connect(newcomer);

        assertThat(one.peer.view().records(8)).as("records it could name").hasSize(2);
        assertThat(one.sent(PeerFixture.inbound(1))).endsWith(new Message.Goodbye(Fault.FULL, List.of()));
        assertThat(one.sent(newcomer)).singleElement().isInstanceOf(Message.Hello.class);
    }

    @Test
    void aSecondHelloBeforeOursIsOutOfTurn() {
        one.step(new Event.TimerFired());
        one.connect(CALLER);
        one.hear(CALLER, one.hello(CALLER));

        one.hear(CALLER, one.hello(CALLER));

        assertThat(one.actions).contains(new Action.Close(CALLER, Fault.OUT_OF_TURN));
    }

    @Test
    void aLinkClosedBeforeOurHelloIsRemoved() {
        one.step(new Event.TimerFired());
        one.connect(CALLER);
        one.hear(CALLER, one.hello(CALLER));

        one.step(new Event.Disconnected(CALLER, "gone"));
        one.serve();

        assertThat(one.sent(CALLER)).isEmpty();
        assertThat(one.links()).isZero();
    }
}
