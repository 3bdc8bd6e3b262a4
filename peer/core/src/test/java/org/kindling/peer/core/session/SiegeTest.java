package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.session.RemotePeer.inbound;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;

/**
 * An attacker with ten times as many connections as there are inbound slots, and with shorter round trips and more
 * useful messages than all honest peers, for ten minutes.
 */
final class SiegeTest {
    private static final int HONEST = 8;
    private static final int ATTACKERS = 480;
    private static final int ATTACKER_GROUPS = 24;
    private static final int DIALS_PER_SECOND = 10;
    private static final long SIEGE_MILLIS = 600_000;
    private static final long ATTACKER_PING_MILLIS = 1;
    private static final long HONEST_PING_MILLIS = 80;

    private final Limits limits = Limits.standard();
    private final Sessions sessions =
            new Sessions(RemotePeer.numbered(0).node(), RemotePeer.NETWORK, limits, new SplittableRandom(3));
    private final List<RemotePeer> honest = new ArrayList<>();
    private final List<RemotePeer> attackers = new ArrayList<>();
    private final Set<NodeId> attackerNodes = new LinkedHashSet<>();
    private long dials;
    private long evictions;
    private int turn;
    private long now = 1_000_000;

    private static RemotePeer remote(int number, String host) {
        return RemotePeer.of(RemotePeer.NETWORK, number, new Endpoint(host, 1));
    }

    private boolean dial(RemotePeer remote) {
        LinkId link = inbound(++dials);
        if (sessions.connected(remote.on(link), now, false).isPresent()) {
            return false;
        }
        HandshakeResult handshakeResult = sessions.handshake(link, remote.hello(), now);
        if (handshakeResult instanceof HandshakeResult.Established established) {
            established.displaced().forEach(displaced -> sessions.closed(displaced.link()));
            evictions += established.displaced().size();
            return true;
        }
        sessions.closed(link);
        return false;
    }

    /** Answers pings; attackers have the shortest round trips and are first with useful messages. */
    private void pass(long millis) {
        now += millis;
        Outbox out = new Outbox();
        sessions.wake(now, out);
        for (Action action : out.drain()) {
            Action.Send send = (Action.Send) action;
            boolean isAttacker = attackerNodes.contains(
                    sessions.find(send.link()).orElseThrow().node());
            long atMillis = now + (isAttacker ? ATTACKER_PING_MILLIS : HONEST_PING_MILLIS);
            sessions.pong(send.link(), new Message.Pong(((Message.Ping) send.message()).nonce()), atMillis);
        }
        for (Session session : sessions.established()) {
            sessions.markAlive(session.link(), now);
            if (attackerNodes.contains(session.node())) {
                sessions.wasUseful(session.link(), now);
            }
        }
    }

    private boolean isConnected(RemotePeer remote) {
        return sessions.find(remote.node()).isPresent();
    }

    private void attack() {
        for (long end = now + SIEGE_MILLIS; now < end; pass(1_000)) {
            for (int i = 0; i < DIALS_PER_SECOND; i++) {
                RemotePeer attacker = attackers.get(turn++ % ATTACKERS);
                if (!isConnected(attacker)) {
                    dial(attacker);
                }
            }
        }
    }

    @Test
    void oldLinksStayAndANewPeerIsAccepted() {
        for (int i = 1; i <= HONEST; i++) {
            honest.add(remote(i, "30." + i + ".0.1"));
            assertThat(dial(honest.get(i - 1))).isTrue();
        }
        pass(60_000);
        for (int i = 0; i < ATTACKERS; i++) {
            RemotePeer attacker = remote(1_000 + i, "66." + i % ATTACKER_GROUPS + ".0." + (1 + i / ATTACKER_GROUPS));
            attackers.add(attacker);
            attackerNodes.add(attacker.node());
        }

        attack();
        RemotePeer newcomer = remote(9, "31.1.0.1");
        boolean isAccepted = dial(newcomer);

        assertThat(evictions).as("evictions during the attack").isGreaterThan(ATTACKERS);
        assertThat(honest).allMatch(this::isConnected);
        assertThat(isAccepted).isTrue();
        assertThat(sessions.inbound()).isEqualTo(limits.links().inbound());
        attack();
        assertThat(honest).as("ten minutes later").allMatch(this::isConnected);
        assertThat(isConnected(newcomer) || dial(newcomer)).isTrue();
    }
}
