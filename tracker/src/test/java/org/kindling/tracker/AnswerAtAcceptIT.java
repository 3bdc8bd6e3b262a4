package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.kindling.tracker.http.HttpLimits;

/** BitTorrent clients that open a connection for each announce, at a tracker with the transport of Linux. */
@Timeout(60)
final class AnswerAtAcceptIT {
    private static final String CLOSE = "Connection: close\r\n";

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
    private Tracker tracker;

    /** Takes the only place at the HTTP server. */
    @AutoClose
    private Socket occupant;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(vertx.isNativeTransportEnabled(), "the shortcut needs epoll");
        HttpLimits limits = HttpLimits.standard().with(new HttpLimits.Connections(1, 1));
        tracker =
                FutureResult.now(Tracker.start(vertx, TrackerOptions.standard().with(limits)));
        occupant = connect();
        occupant.getOutputStream().write("GET /healthz HTTP/1.1\r\nHost: t\r\n\r\n".getBytes(ISO_8859_1));
        assertThat(occupant.getInputStream().read()).isEqualTo('H');
        Patience.until("an answer", () -> !exchange(announce(7_001, CLOSE)).isEmpty());
    }

    @AfterEach
    void stop() {
        FutureResult.now(vertx.close());
    }

    @Test
    void announcesNeedNoPlaceAtTheHttpServer() throws Exception {
        for (int client = 1; client <= 20; client++) {
            assertThat(exchange(announce(7_000 + client, CLOSE))).contains("10:incompletei" + client + "e");
        }
        assertThat(exchange(announce(7_001, CLOSE + "Cookie: a\r\n"))).isEmpty();
    }

    @Test
    void theHttpServerGivesTheSameAnswers() throws Exception {
        occupant.close();
        for (int port : new int[] {7_001, 70_000}) {
            String unusual = announce(port, CLOSE + "Cookie: a\r\n");

            assertThat(lines(exchange(announce(port, CLOSE)))).isEqualTo(lines(served(unusual)));
        }
    }

    @Test
    void theHttpServerGetsAllOfALongRequest() throws Exception {
        occupant.close();

        assertThat(served(announce(7_002, "Cookie: " + "a".repeat(5_000) + "\r\n" + CLOSE)))
                .contains("10:incompletei2e");
    }

    private static String announce(int port, String headers) {
        return "GET /announce?info_hash=" + "h".repeat(20) + "&peer_id=" + "p".repeat(20) + "&left=1&port=" + port
                + " HTTP/1.1\r\nHost: t\r\n" + headers + "\r\n";
    }

    private static List<String> lines(String answer) {
        return answer.toLowerCase(Locale.ROOT)
                .replaceAll("date: .* gmt|intervali\\d+e", "")
                .lines()
                .sorted()
                .toList();
    }

    /** Repeats the request until the place at the server is free. */
    private String served(String request) throws Exception {
        StringBuilder answer = new StringBuilder();
        Patience.until("a place", () -> !answer.append(exchange(request)).isEmpty());
        return answer.toString();
    }

    /** Empty if the connection is refused. */
    private String exchange(String request) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (SocketException reset) {
            return "";
        }
    }

    private Socket connect() throws IOException {
        return new Socket(
                InetAddress.getLoopbackAddress(), URI.create(tracker.url()).getPort());
    }
}
