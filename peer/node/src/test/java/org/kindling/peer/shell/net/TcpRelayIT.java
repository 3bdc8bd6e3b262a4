package org.kindling.peer.shell.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A plain server socket behind the port of a peer: which bytes arrive when one end closes, is slow or does not read.
 */
@Timeout(60)
final class TcpRelayIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final ExecutorService OTHER_END = Executors.newCachedThreadPool();
    private static final String HEAD = "POST / HTTP/1.1\r\nHost: here\r\n\r\n";
    private static final String REPLY = "HTTP/1.1 413 Content Too Large\r\nConnection: close\r\n\r\n";

    /** More than the socket buffers between two ends hold. */
    private static final byte[] MUCH = new byte[16 << 20];

    private static final int SMALL_BUFFER = 4_096;

    private TransportFixture peer;
    private ServerSocket server;

    @AfterAll
    static void stopAll() throws Exception {
        OTHER_END.shutdownNow();
        TransportFixture.settle(VERTX.close());
    }

    @BeforeEach
    void listen() throws Exception {
        server = new ServerSocket();
        server.setReceiveBufferSize(SMALL_BUFFER);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        relay(NetLimits.standard());
    }

    private void relay(NetLimits limits) throws Exception {
        if (peer != null) {
            peer.close();
        }
        peer = TransportFixture.listening(VERTX, 1, limits);
        peer.seen(transport -> {
            transport.httpPassthrough(server.getLocalPort());
            return transport;
        });
    }

    @AfterEach
    void stop() throws Exception {
        peer.close();
        server.close();
    }

    @Test
    void aSlowCallerReceivesAllThatTheServerSentBeforeItClosed() throws Exception {
        try (Socket caller = call()) {
            Future<?> served = inParallel(() -> {
                try (Socket called = accept()) {
                    called.getOutputStream().write(MUCH);
                }
                return "closed";
            });

            assertThat(countSlowly(caller.getInputStream())).isEqualTo(MUCH.length);
            assertThat(served.get(20, SECONDS)).isEqualTo("closed");
        }
    }

    @Test
    void aSlowServerReceivesAllThatTheCallerSentBeforeItClosed() throws Exception {
        Future<?> sent = inParallel(() -> {
            try (Socket caller = call()) {
                caller.getOutputStream().write(MUCH);
            }
            return "closed";
        });

        try (Socket called = accept()) {
            assertThat(countSlowly(called.getInputStream())).isEqualTo(MUCH.length);
            assertThat(sent.get(20, SECONDS)).isEqualTo("closed");
        }
    }

    @Test
    void aCallerThatIsStillSendingWhenTheServerClosesReceivesTheReply() throws Exception {
        try (Socket caller = call()) {
            try (Socket called = accept()) {
                called.getOutputStream().write(REPLY.getBytes(ISO_8859_1));
            }

            caller.getOutputStream().write(MUCH);

            assertThat(caller.getInputStream().readAllBytes())
                    .asString(ISO_8859_1)
                    .isEqualTo(REPLY);
        }
    }

    @Test
    void aCallerThatHasClosedItsOutputReceivesTheReply() throws Exception {
        try (Socket caller = call()) {
            caller.shutdownOutput();
            try (Socket called = accept()) {
                assertThat(called.getInputStream().read()).isEqualTo(-1);
                called.getOutputStream().write(REPLY.getBytes(ISO_8859_1));
            }

            assertThat(caller.getInputStream().readAllBytes())
                    .asString(ISO_8859_1)
                    .isEqualTo(REPLY);
        }
    }

    @Test
    void aCallerThatDoesNotReadIsDisconnected() throws Exception {
        relay(NetLimits.standard().with(to -> to.stallMillis = 100));
        try (Socket caller = call();
                Socket called = accept()) {
            Future<?> reply = inParallel(() -> {
                called.getOutputStream().write(MUCH);
                return "sent";
            });

            assertThat(reply).failsWithin(20, SECONDS).withThrowableThat().withCauseInstanceOf(IOException.class);
            assertThat(caller.isConnected()).isTrue();
        }
    }

    @Test
    void aCallerThatDoesNotReadDoesNotKeepAPeerFromShuttingDown() throws Exception {
        relay(NetLimits.standard().with(to -> to.farewellMillis = 100));
        try (Socket caller = call();
                Socket called = accept()) {
            Future<?> reply = inParallel(() -> {
                called.getOutputStream().write(MUCH);
                return "sent";
            });

            peer.close();

            assertThat(reply).failsWithin(20, SECONDS).withThrowableThat().withCauseInstanceOf(IOException.class);
            assertThat(caller.isConnected()).isTrue();
        }
    }

    /** A client with a small receive buffer that has sent the head of a request. */
    private Socket call() throws IOException {
        Socket caller = new Socket();
        caller.setReceiveBufferSize(SMALL_BUFFER);
        caller.setSoTimeout(20_000);
        caller.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), peer.port()));
        caller.getOutputStream().write(HEAD.getBytes(ISO_8859_1));
        return caller;
    }

    /** The server's end of the next connection, after the head of the request was read. */
    private Socket accept() throws IOException {
        server.setSoTimeout(20_000);
        Socket called = server.accept();
        called.setSoTimeout(20_000);
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int read = called.getInputStream().read();
            assertThat(read).as("next byte after '%s'", head).isNotNegative();
            head.append((char) read);
        }
        assertThat(head.toString()).startsWith("PROXY TCP4 127.0.0.1 ").endsWith("\r\n" + HEAD);
        return called;
    }

    private static Future<String> inParallel(Callable<String> deed) {
        return OTHER_END.submit(deed);
    }

    private static long countSlowly(InputStream bytes) throws IOException {
        byte[] few = new byte[SMALL_BUFFER];
        long count = 0;
        for (int read = bytes.read(few); read >= 0; read = bytes.read(few)) {
            count += read;
        }
        return count;
    }
}
