package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.Frame;

final class TransportIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final NetLimits LIMITS = NetLimits.standard();

    @AfterAll
    static void stop() throws Exception {
        TransportFixture.settle(VERTX.close());
    }

    @Test
    void bothEndsProveTheirKeysAndMessagesArriveInOrder() throws Exception {
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS);
                TransportFixture bob = TransportFixture.listening(VERTX, 2, LIMITS)) {
            LinkId toBob = alice.dial(bob.endpoint(), Optional.of(bob.node()));
            Event.Connected atAlice = alice.next(Event.Connected.class);
            Event.Connected atBob = bob.next(Event.Connected.class);

            alice.send(
                    toBob,
                    LongStream.range(0, 1_000).mapToObj(Message.Ping::new).toArray(Message[]::new));

            assertThat(atAlice.link()).isEqualTo(toBob);
            assertThat(atAlice.key()).isEqualTo(bob.key.publicKey());
            assertThat(atBob.key()).isEqualTo(alice.key.publicKey());
            assertThat(atBob.link().direction()).isEqualTo(Direction.INBOUND);
            for (long i = 0; i < 1_000; i++) {
                assertThat(bob.next(Event.MessageReceived.class).message()).isEqualTo(new Message.Ping(i));
            }
        }
    }

    @Test
    void theLastMessagesArriveBeforeTheLinkCloses() throws Exception {
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS);
                TransportFixture bob = TransportFixture.listening(VERTX, 2, LIMITS)) {
            LinkId toBob = alice.dial(bob.endpoint(), Optional.empty());
            bob.next(Event.Connected.class);
            alice.next(Event.Connected.class);

            alice.hangUp(toBob, new Message.Goodbye(Fault.LEAVING, List.of()));

            assertThat(bob.next(Event.MessageReceived.class).message()).isInstanceOf(Message.Goodbye.class);
            bob.next(Event.Disconnected.class);
            assertThat(alice.events).isEmpty();
        }
    }

    @Test
    void theLastMessagesArriveWhileTheOtherEndIsStillSending() throws Exception {
        Message lastWords = new Message.Goodbye(Fault.LEAVING, List.of());
        NetLimits patient = NetLimits.standard().with(to -> to.farewellMillis = 20_000);
        try (TransportFixture alice = TransportFixture.listening(VERTX, 1, patient);
                StalledCaller sender = StalledCaller.dial(alice.port())) {
            alice.hangUp(alice.next(Event.Connected.class).link(), lastWords);

            sender.say(new byte[8 << 20]);

            assertThat(sender.hearAll()).isEqualTo(Frame.of(TransportFixture.MAGIC, lastWords));
        }
    }

    @Test
    void aLinkEndsBeforeItsKeysWearOut() throws Exception {
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS);
                TransportFixture bob = TransportFixture.listening(VERTX, 2, LIMITS)) {
            LinkId toBob = alice.dial(bob.endpoint(), Optional.empty());
            bob.next(Event.Connected.class);
            alice.next(Event.Connected.class);
            Field links = Transport.class.getDeclaredField("links");
            Field sent = LinkSocket.class.getDeclaredField("sentBytes");
            AccessibleObject.setAccessible(new Field[] {links, sent}, true);
            sent.setLong(((Map<?, ?>) links.get(alice.seen(own -> own))).get(toBob), 257L << 30);

            alice.send(toBob, new Message.Ping(1));

            assertThat(alice.next(Event.Disconnected.class).reason()).contains("needs new keys");
            bob.next(Event.Disconnected.class);
        }
    }

    @Test
    void anUnexpectedNodeIsDisconnected() throws Exception {
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS);
                TransportFixture bob = TransportFixture.listening(VERTX, 2, LIMITS);
                TransportFixture carol = new TransportFixture(VERTX, 3, LIMITS)) {
            alice.dial(bob.endpoint(), Optional.of(carol.node()));

            Event.DialFailed failed = alice.next(Event.DialFailed.class);

            assertThat(failed.reason()).contains(bob.node() + " answered instead of " + carol.node());
        }
    }

    /** A port that is bound but not listened on: a released one may be in use again by now. */
    @Test
    void aRefusedConnectionHasAReason() throws Exception {
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS);
                Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress("127.0.0.1", 0));

            alice.dial(new Endpoint("127.0.0.1", silent.getLocalPort()), Optional.empty());

            assertThat(alice.next(Event.DialFailed.class).reason()).isEqualTo("connection refused");
        }
    }

    /** Another node answers at the first address, and none at the second. */
    @Test
    void aPeerIsFoundAtAnyAddressOfItsName() throws Exception {
        WayOut named = WayOut.DIRECT.with(new NameResolver(name -> new InetAddress[] {
            InetAddress.getByName("127.0.0.2"), InetAddress.getByName("127.0.0.3"), InetAddress.getByName("127.0.0.1")
        }));
        try (TransportFixture alice = new TransportFixture(VERTX, 1, LIMITS, named);
                TransportFixture bob = TransportFixture.listening(VERTX, 2, LIMITS);
                TransportFixture carol = new TransportFixture(VERTX, 3, LIMITS)) {
            TransportFixture.settle(carol.seen(transport -> transport.listen("127.0.0.2", bob.port())));

            alice.dial(new Endpoint("bob.test", bob.port()), Optional.of(bob.node()));

            Event.Connected connected = alice.next(Event.Connected.class);
            assertThat(connected.key()).isEqualTo(bob.key.publicKey());
            assertThat(connected.remote()).isEqualTo(bob.endpoint());
        }
    }

    @Test
    void noMoreThanTheQueueHoldsIsCollectedForAReaderBetweenTwoFlushes() throws Exception {
        NetLimits small = NetLimits.standard().with(to -> to.sendQueueBytesMax = 1 << 20);
        try (TransportFixture alice = TransportFixture.listening(VERTX, 1, small);
                StalledCaller caller = StalledCaller.dial(alice.port())) {
            LinkId toSleeper = alice.next(Event.Connected.class).link();
            Message large = new Message.Unknown(99, Bytes.wrap(new byte[512 * 1024]));

            alice.send(toSleeper, large, large, large);

            assertThat(alice.next(Event.Disconnected.class).reason()).isEqualTo("it does not read what is sent to it");
            assertThat(caller.isConnected()).isTrue();
        }
    }

    @Test
    void aReaderThatDoesNotReadIsClosed() throws Exception {
        NetLimits small = NetLimits.standard().with(to -> to.sendQueueBytesMax = 1 << 20);
        try (TransportFixture alice = TransportFixture.listening(VERTX, 1, small);
                StalledCaller caller = StalledCaller.dial(alice.port())) {
            LinkId toSleeper = alice.next(Event.Connected.class).link();
            Message large = new Message.Unknown(99, Bytes.wrap(new byte[512 * 1024]));

            int sent = 0;
            while (alice.events.isEmpty() && sent++ < 1_000) {
                alice.send(toSleeper, large);
            }

            assertThat(alice.next(Event.Disconnected.class).reason()).isEqualTo("it does not read what is sent to it");
            assertThat((long) alice.seen(Transport::slowReadersClosed)).isEqualTo(1);
            assertThat(caller.isConnected()).isTrue();
        }
    }

    @Test
    void aReaderThatDoesNotReadDoesNotKeepAPeerFromShuttingDown() throws Exception {
        NetLimits hasty = NetLimits.standard().with(to -> to.farewellMillis = 100);
        try (TransportFixture alice = TransportFixture.listening(VERTX, 1, hasty);
                StalledCaller caller = StalledCaller.dial(alice.port())) {
            LinkId toSleeper = alice.next(Event.Connected.class).link();
            Message[] large = new Message[16];
            Arrays.fill(large, new Message.Unknown(99, Bytes.wrap(new byte[512 * 1024])));
            alice.send(toSleeper, large);

            alice.close();

            assertThat(caller.isConnected()).isTrue();
        }
    }

    @Test
    void bytesOfAnotherNetworkAreReportedOnce() throws Exception {
        try (TransportFixture alice = TransportFixture.listening(VERTX, 1, LIMITS);
                StalledCaller stranger = StalledCaller.dial(alice.port())) {
            alice.next(Event.Connected.class);

            stranger.say("these are no frames of ours, and there are many of them".getBytes(StandardCharsets.US_ASCII));

            assertThat(alice.next(Event.DecodeFailed.class).fault()).isEqualTo(Fault.FRAME_OF_ANOTHER_NETWORK);
        }
    }
}
