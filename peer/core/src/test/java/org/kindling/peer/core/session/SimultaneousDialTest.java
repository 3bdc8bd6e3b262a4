package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.Fault;
import org.kindling.protocol.message.Message;

/** Two peers dial each other at the same time; messages arrive in every order that a network allows. */
class SimultaneousDialTest {
    private static final int ORDERS = 500;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void bothEndsKeepTheSameLinkInAnyOrder(int other) {
        int refusedBeforeHello = 0;
        int displaced = 0;
        for (int order = 0; order < ORDERS; order++) {
            Connection connection = new Connection(RemotePeer.numbered(0), RemotePeer.numbered(other), order);

            connection.run();

            assertThat(connection.first.established()).as("order %s", order).hasSize(1);
            assertThat(connection.second.established()).isEqualTo(connection.first.established());
            refusedBeforeHello += connection.first.refusedBeforeHello + connection.second.refusedBeforeHello;
            displaced += connection.first.displaced + connection.second.displaced;
        }
        assertThat(refusedBeforeHello).isPositive();
        assertThat(displaced).isPositive();
    }

    private static final class Connection {
        private final SplittableRandom order;
        private final End first;
        private final End second;

        Connection(RemotePeer one, RemotePeer two, long order) {
            this.order = new SplittableRandom(order);
            this.first = new End(one, two, "a", order);
            this.second = new End(two, one, "b", order);
            first.peer = second;
            second.peer = first;
            List.of("a", "b").forEach(wire -> {
                first.expect(wire);
                second.expect(wire);
            });
        }

        void run() {
            List<Runnable> possible = possible();
            while (!possible.isEmpty()) {
                possible.get(order.nextInt(possible.size())).run();
                possible = possible();
            }
        }

        private List<Runnable> possible() {
            List<Runnable> possible = new ArrayList<>();
            first.waiting(possible);
            second.waiting(possible);
            return possible;
        }
    }

    /** Sessions of one peer, and the messages on their way to it, in order for each link. */
    private static final class End {
        private final RemotePeer remote;
        private final String ownWire;
        private final Sessions sessions;
        private final Map<String, Deque<String>> arriving = new LinkedHashMap<>();
        private End peer;
        private int refusedBeforeHello;
        private int displaced;

        End(RemotePeer self, RemotePeer remote, String ownWire, long seed) {
            this.remote = remote;
            this.ownWire = ownWire;
            this.sessions =
                    new Sessions(self.node(), RemotePeer.NETWORK, Limits.standard(), new SplittableRandom(seed));
        }

        void expect(String wire) {
            arriving.put(wire, new ArrayDeque<>(List.of("connected")));
        }

        void waiting(List<Runnable> possible) {
            arriving.forEach((wire, queue) -> {
                if (!queue.isEmpty()) {
                    possible.add(() -> receive(wire, queue.removeFirst()));
                }
            });
        }

        private LinkId link(String wire) {
            return wire.equals(ownWire) ? RemotePeer.outbound(1) : RemotePeer.inbound(1);
        }

        private void receive(String wire, String message) {
            switch (message) {
                case "connected" -> {
                    if (sessions.connected(remote.on(link(wire)), 0, false).isPresent()) {
                        refusedBeforeHello++;
                        send(wire, "close");
                    } else {
                        send(wire, "hello");
                    }
                }
                case "hello" -> receiveHello(wire, remote.hello());
                default -> sessions.closed(link(wire));
            }
        }

        private void receiveHello(String wire, Message.Hello hello) {
            if (!sessions.isKnown(link(wire))) {
                return;
            }
            if (sessions.handshake(link(wire), hello, 0) instanceof HandshakeResult.Established established) {
                for (ExpiredLink expiredLink : established.displaced()) {
                    assertThat(expiredLink.reason()).isEqualTo(Fault.SECOND_LINK);
                    displaced++;
                    close(expiredLink.link().equals(link("a")) ? "a" : "b");
                }
            } else {
                close(wire);
            }
        }

        private void close(String wire) {
            sessions.closed(link(wire));
            send(wire, "close");
        }

        private void send(String wire, String message) {
            peer.arriving.get(wire).addLast(message);
        }

        List<String> established() {
            assertThat(sessions.handshaking()).isEmpty();
            assertThat(sessions.find(remote.node()).map(Session::link).stream().toList())
                    .isEqualTo(
                            sessions.established().stream().map(Session::link).toList());
            return arriving.keySet().stream()
                    .filter(wire -> sessions.find(link(wire)).isPresent())
                    .toList();
        }
    }
}
