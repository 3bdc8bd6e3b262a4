package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.kindling.peer.boundary.step.Action.Dial.Mode.FROM_LISTENING_PORT;
import static org.kindling.peer.boundary.step.Action.Dial.Mode.PUNCH;

import io.vertx.core.Vertx;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Connections from the listening port, on loopback. */
final class HolePunchIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final NetLimits LIMITS = NetLimits.standard();
    private static final int PATIENCE_MILLIS = 20_000;
    private static final int TLS_HANDSHAKE = 22;

    @AfterAll
    static void stop() throws Exception {
        TransportFixture.settle(VERTX.close());
    }

    @Test
    void aSecondPeerCannotListenOnAPortThatIsSharedAndInUse() throws Exception {
        try (TransportFixture alice = punching(1);
                TransportFixture bob = punching(2)) {
            alice.dial(bob.endpoint(), Optional.empty(), FROM_LISTENING_PORT);
            alice.next(Event.Connected.class);

            assertThatThrownBy(() -> TransportFixture.listening(VERTX, 3, LIMITS, "127.0.0.1", alice.port()))
                    .hasCauseInstanceOf(BindException.class);
        }
    }

    @Test
    void aDialFromTheListeningPortFailsRatherThanUseAnotherOne() throws Exception {
        try (TransportFixture alice = punching(1);
                TransportFixture bob = punching(2)) {
            alice.dial(bob.endpoint(), Optional.empty(), FROM_LISTENING_PORT);
            alice.next(Event.Connected.class);

            LinkId second = alice.dial(bob.endpoint(), Optional.empty(), FROM_LISTENING_PORT);

            assertThat(bob.next(Event.Connected.class).remote()).isEqualTo(alice.endpoint());
            assertThat(alice.next(Event.DialFailed.class).link()).isEqualTo(second);
        }
    }

    @Test
    void theRolesHoldIfTheServerConnectsBeforeTheClientHasBegun() throws Exception {
        try (TransportFixture alice = punching(1);
                TransportFixture bob = punching(2)) {
            bob.openHole(alice.endpoint(), PATIENCE_MILLIS);
            Patience.until("the hole reaches Alice", () -> alice.seen(Transport::pendingHandshakes) == 1);

            LinkId toBob = alice.dial(bob.endpoint(), Optional.of(bob.node()), PUNCH);

            Event.Connected atBob = bob.next(Event.Connected.class);
            assertThat(alice.next(Event.Connected.class).link()).isEqualTo(toBob);
            assertThat(atBob.link().direction()).isEqualTo(Direction.INBOUND);
            assertThat(atBob.remote()).isEqualTo(alice.endpoint());
            assertThat(alice.seen(Transport::pendingHandshakes)).isZero();
        }
    }

    @Test
    void aPunchTakesAHoleThatComesFromAnotherPortThanTheOfferedOne() throws Exception {
        try (TransportFixture alice = punching(1);
                TransportFixture bob = punching(2)) {
            LinkId toBob = alice.dial(new Endpoint("127.0.0.1", FreePort.take()), Optional.of(bob.node()), PUNCH);

            bob.openHole(alice.endpoint(), PATIENCE_MILLIS);

            Event.Connected atAlice = alice.next(Event.Connected.class);
            assertThat(atAlice.link()).isEqualTo(toBob);
            assertThat(atAlice.remote()).isEqualTo(bob.endpoint());
        }
    }

    @Test
    void aPunchChecksTheNodeId() throws Exception {
        try (TransportFixture alice = punching(1);
                TransportFixture bob = punching(2)) {
            bob.openHole(alice.endpoint(), PATIENCE_MILLIS);

            alice.dial(bob.endpoint(), Optional.of(alice.node()), PUNCH);

            assertThat(alice.next(Event.DialFailed.class).reason())
                    .contains(bob.node().shortHex());
        }
    }

    @Test
    void aPunchConnectsAgainAfterARefusalAndAfterAReset() throws Exception {
        int port = FreePort.take();
        try (TransportFixture alice = punching(1)) {
            alice.dial(new Endpoint("127.0.0.1", port), Optional.empty(), PUNCH);

            try (ServerSocket late = server(port)) {
                try (Socket first = late.accept()) {
                    first.setSoLinger(true, 0);
                }
                try (Socket second = late.accept()) {
                    assertThat(second.getPort()).isEqualTo(alice.port());
                    assertThat(second.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
                }
            }
        }
    }

    @Test
    void aHoleThatStaysSilentIsResetAndCountsAsNoStranger() throws Exception {
        try (TransportFixture bob = punching(2);
                ServerSocket silent = server(0)) {
            bob.openHole(new Endpoint("127.0.0.1", silent.getLocalPort()), 1_000);

            try (Socket hole = silent.accept()) {
                hole.setSoTimeout(PATIENCE_MILLIS);
                assertThatThrownBy(() -> hole.getInputStream().read()).isInstanceOf(SocketException.class);
            }
            Patience.until("the hole is forgotten", () -> bob.seen(Transport::pendingHandshakes) == 0);
            assertThat(bob.seen(Transport::strangersRefused)).isZero();
            assertThat(bob.events).isEmpty();
        }
    }

    @Test
    void theSameTwoPortsLinkAgainAfterARestart() throws Exception {
        try (TransportFixture alice = punching(1)) {
            int port = 0;
            for (int start = 0; start < 2; start++) {
                try (TransportFixture bob = shared(TransportFixture.listening(VERTX, 2, LIMITS, "127.0.0.1", port))) {
                    port = bob.port();
                    bob.openHole(alice.endpoint(), PATIENCE_MILLIS);
                    alice.dial(bob.endpoint(), Optional.of(bob.node()), PUNCH);
                    alice.next(Event.Connected.class);

                    bob.hangUp(bob.next(Event.Connected.class).link(), new Message.Goodbye(Fault.LEAVING, List.of()));

                    assertThat(alice.next(Event.MessageReceived.class).message())
                            .isInstanceOf(Message.Goodbye.class);
                    alice.next(Event.Disconnected.class);
                }
            }
        }
    }

    private static TransportFixture punching(int seed) throws Exception {
        return shared(TransportFixture.listening(VERTX, seed, LIMITS));
    }

    private static TransportFixture shared(TransportFixture fixture) throws Exception {
        assumeTrue(fixture.<Boolean>seen(transport -> transport.port().share()), "this system can share a port");
        return fixture;
    }

    private static ServerSocket server(int port) throws Exception {
        ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        server.setSoTimeout(PATIENCE_MILLIS);
        return server;
    }
}
