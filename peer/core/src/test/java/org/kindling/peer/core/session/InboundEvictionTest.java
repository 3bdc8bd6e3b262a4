package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.session.RemotePeer.inbound;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.message.Message;

class InboundEvictionTest {
    private static final int SLOTS = 48;

    private final Sessions sessions =
            new Sessions(RemotePeer.numbered(0).node(), RemotePeer.NETWORK, Limits.standard(), new SplittableRandom(3));

    private void connect(int number, String host) {
        RemotePeer remote = RemotePeer.of(RemotePeer.NETWORK, number, new Endpoint(host, 1));
        sessions.connected(remote.on(inbound(number)), number, false);
        sessions.handshake(inbound(number), remote.hello(), number);
    }

    private List<Session> inboundSessions() {
        return sessions.established();
    }

    @Test
    void theYoungestLinkOfTheLargestGroupIsEvicted() {
        for (int i = 1; i <= 30; i++) {
            connect(i, "20." + i + ".0.1");
        }
        for (int i = 31; i <= SLOTS; i++) {
            connect(i, "66.6.0." + i);
        }

        Session evicted = new InboundEviction(Bytes.EMPTY, NetworkGroup::of)
                .select(inboundSessions())
                .orElseThrow();

        assertThat(evicted.remote().host()).startsWith("66.6.");
    }

    @Test
    void nearUsefulAndOldLinksAreProtected() {
        for (int i = 1; i <= SLOTS; i++) {
            connect(i, "66.6.0." + i);
        }
        Session useful = sessions.find(inbound(SLOTS)).orElseThrow();
        useful.wasUseful(100_000);
        pongFrom(SLOTS - 1);

        Session evicted = new InboundEviction(Bytes.EMPTY, NetworkGroup::of)
                .select(inboundSessions())
                .orElseThrow();

        assertThat(evicted.link()).isEqualTo(inbound(SLOTS - 2));
    }

    private void pongFrom(int number) {
        Outbox out = new Outbox();
        sessions.wake(40_000, out);
        out.drain().stream()
                .map(Action.Send.class::cast)
                .filter(send -> send.link().equals(inbound(number)))
                .forEach(send ->
                        sessions.pong(send.link(), new Message.Pong(((Message.Ping) send.message()).nonce()), 40_005));
    }

    @Test
    void fewLinksAreAllProtected() {
        for (int i = 1; i <= 20; i++) {
            connect(i, "66.6.0." + i);
        }

        assertThat(new InboundEviction(Bytes.EMPTY, NetworkGroup::of).select(inboundSessions()))
                .isEmpty();
    }
}
