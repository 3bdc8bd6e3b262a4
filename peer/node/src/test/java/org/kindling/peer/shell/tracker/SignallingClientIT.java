package org.kindling.peer.shell.tracker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.traversal.Signal;
import org.kindling.protocol.traversal.SignalCodec;

/** Signalling channels to stubs of trackers on loopback. */
final class SignallingClientIT {
    private static final long PATIENCE_SECONDS = 20;
    private static final Signal SIGNAL = new Signal.CallBack(7);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private SignallingClient client;
    private int port;

    @BeforeEach
    void listen() throws Exception {
        Transport transport = new Transport(
                vertx,
                context,
                KeyPair.generate(new SecureRandom()),
                1,
                NetLimits.standard(),
                Runnable::run,
                WayOut.DIRECT,
                Instant::now,
                events::add);
        port = settle(transport.listen("127.0.0.1", 0));
        assumeTrue(transport.port().share(), "this system can share a port");
        client = new SignallingClient(context, transport.port(), WayOut.DIRECT.names(), events::add);
    }

    @AfterEach
    void stop() throws Exception {
        settle(vertx.close());
    }

    @Test
    void signalsTravelFromTheListeningPortAndUnknownKindsAreIgnored() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        SignalChannel channel = open(upgraded(socket -> {
            seen.add(socket.path() + " " + socket.remoteAddress().port());
            socket.binaryMessageHandler(socket::writeBinaryMessage);
            socket.writeBinaryMessage(Buffer.buffer(new byte[] {99}));
            socket.writeBinaryMessage(encoded(SIGNAL));
        }));
        assertThat(next()).isEqualTo(new Event.SignalReceived(channel, SIGNAL));

        context.runOnContext(here -> client.send(channel, new Signal.CallBack(8)));

        assertThat(next()).isEqualTo(new Event.SignalReceived(channel, new Signal.CallBack(8)));
        assertThat(seen).containsExactly("/base/v1/signalling " + port);
    }

    @Test
    void aChannelEndsWithItsAddressAndCanBeOpenedAgainAtOnce() throws Exception {
        SignalChannel channel = open(upgraded(socket -> socket.writeBinaryMessage(encoded(SIGNAL))));
        next();

        context.runOnContext(here -> client.cut(Set.of(InetAddress.getLoopbackAddress())));

        assertThat(next()).isEqualTo(new Event.SignallingClosed(channel, "this machine has lost its address", false));
        context.runOnContext(here -> client.open(channel));
        assertThat(next()).isEqualTo(new Event.SignalReceived(channel, SIGNAL));
    }

    @ParameterizedTest
    @CsvSource({"404, true", "426, true", "429, false", "503, false"})
    void theStatusOfARefusalSaysWhetherToTryAgain(int status, boolean isUnsupported) throws Exception {
        open(request -> request.response().setStatusCode(status).end("x".repeat(10_000)));

        Event.SignallingClosed closed = (Event.SignallingClosed) next();

        assertThat(closed.reason()).contains("HTTP status " + status);
        assertThat(closed.isUnsupported()).isEqualTo(isUnsupported);
        assertThat(closed.isUpgradeLost()).isEqualTo(status == 426);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Signal.BYTES_MAX + 1})
    void aMessageThatIsNoSignalEndsTheChannel(int bytes) throws Exception {
        open(upgraded(socket -> socket.writeBinaryMessage(Buffer.buffer(new byte[bytes]))));

        assertThat(next()).isInstanceOf(Event.SignallingClosed.class);
    }

    @Test
    void aFamilyThatTheTrackerLacksIsUnsupported() throws Exception {
        SignalChannel channel = new SignalChannel(tracker(request -> {}), /* isIpv6= */ true);

        context.runOnContext(here -> client.open(channel));

        assertThat(next()).isEqualTo(new Event.SignallingClosed(channel, "the tracker has no IPv6 address", true));
    }

    private SignalChannel open(Handler<HttpServerRequest> stub) throws Exception {
        SignalChannel channel = new SignalChannel(tracker(stub), /* isIpv6= */ false);
        context.runOnContext(here -> client.open(channel));
        return channel;
    }

    private String tracker(Handler<HttpServerRequest> stub) throws Exception {
        int bound = settle(vertx.createHttpServer().requestHandler(stub).listen(0, "127.0.0.1"))
                .actualPort();
        return "http://127.0.0.1:" + bound + "/base";
    }

    private static Handler<HttpServerRequest> upgraded(Handler<ServerWebSocket> stub) {
        return request -> request.toWebSocket().onSuccess(socket -> {
            socket.exceptionHandler(reset -> {});
            stub.handle(socket);
        });
    }

    private static Buffer encoded(Signal signal) {
        return Buffer.buffer(SignalCodec.encode(signal).toArray());
    }

    private Event next() throws InterruptedException {
        return events.poll(PATIENCE_SECONDS, SECONDS);
    }

    private static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, SECONDS);
    }
}
