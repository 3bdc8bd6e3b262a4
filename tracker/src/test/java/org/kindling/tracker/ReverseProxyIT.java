package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.HttpReplyReader;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.tracker.front.AddressRange;
import org.kindling.tracker.front.SharedAddress;
import org.kindling.tracker.front.TrustedProxies;
import org.kindling.tracker.http.HttpLimits;

/** BitTorrent clients at a tracker behind reverse proxies, which this test plays. */
@Timeout(60)
final class ReverseProxyIT {
    private static final String PROXY = "127.0.0.1";
    private static final String STRANGER = "127.0.0.2";
    private static final String SIGNATURE_OF_VERSION_2 = "0d0a0d0a000d0a515549540a";

    private final Vertx vertx = Vertx.vertx();
    private Tracker tracker;

    @AfterEach
    void stop() {
        FutureResult.now(vertx.close());
    }

    private void start(boolean isSendingProxyHeader, String... proxies) {
        start(TrackerOptions.standard().behind(trusted(proxies), isSendingProxyHeader));
    }

    private void start(TrackerOptions options) {
        tracker = FutureResult.now(Tracker.start(vertx, options));
    }

    private static TrustedProxies trusted(String... proxies) {
        return new TrustedProxies(Stream.of(proxies).map(AddressRange::parse).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "X-Forwarded-For: 203.0.113.7 | 203.0.113.7",
                "X-Forwarded-For: 198.51.100.1, 203.0.113.7 | 203.0.113.7",
                "X-Forwarded-For: 198.51.100.1; X-Forwarded-For: 203.0.113.7 | 203.0.113.7",
                "X-Forwarded-For: 203.0.113.7, 10.1.2.3 | 203.0.113.7",
                "X-Forwarded-For: 203.0.113.7, 10.1.2.3, ::ffff:10.9.9.9 | 203.0.113.7",
                "X-Forwarded-For: 203.0.113.7:4711 | 203.0.113.7",
                "X-Forwarded-For: 2001:db8::7 | 2001:db8::7",
                "X-Forwarded-For: [2001:db8::7]:4711 | 2001:db8::7",
                "X-Forwarded-For: ::ffff:203.0.113.7 | 203.0.113.7",
                "X-Forwarded-For: 203.0.113.7, fd00::9 | 203.0.113.7",
                "X-Forwarded-For: 203.0.113.7, unknown | 127.0.0.1",
                "X-Forwarded-For: 127.0.0.1, 10.1.2.3 | 10.1.2.3",
                "Forwarded: for=203.0.113.7 | 203.0.113.7",
                "Forwarded: For=\"[2001:db8::7]:4711\"~proto=https | 2001:db8::7",
                "Forwarded: for=198.51.100.1, proto=http~for=203.0.113.7~host=\"a,b\" | 203.0.113.7",
                "Forwarded: for=203.0.113.7; X-Forwarded-For: 203.0.113.7 | 203.0.113.7",
                "Forwarded: for=203.0.113.7, | 203.0.113.7",
                "Forwarded: , for=203.0.113.7,, for=10.1.2.3~~proto=https~ | 203.0.113.7",
                "Forwarded: for=203.0.113.7, proto=https | 127.0.0.1",
                "X-Forwarded-For: 203.0.113.7,,10.1.2.3, | 203.0.113.7",
                "Host: x | 127.0.0.1"
            })
    void theClientIsTheLastAddressThatIsNoTrustedProxy(String headers, String client) throws Exception {
        start(false, PROXY, "10.0.0.0/8", "fd00::/8");

        String answer = ask(PROXY, "", headers.replace("; ", "\r\n").replace('~', ';') + "\r\n");

        assertThat(seen(answer)).isEqualTo(client);
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Forwarded-For: 203.0.113.7", "Forwarded: for=203.0.113.7", "Forwarded: ;;"})
    void headersOfOthersChangeNothing(String header) throws Exception {
        start(false, PROXY);

        assertThat(seen(ask(STRANGER, "", header + "\r\n"))).isEqualTo(STRANGER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Forwarded: for=198.51.100.1\r\nX-Forwarded-For: 203.0.113.7",
                "Forwarded: for=\", for=203.0.113.7",
                "Forwarded: for=203.0.113.7;host=\"x",
                "Forwarded: 203.0.113.7"
            })
    void headersThatContradictEachOtherAreRefused(String headers) throws Exception {
        start(false, PROXY);

        String answer = ask(PROXY, "", headers + "\r\n");

        assertThat(answer).startsWith("HTTP/1.1 400 ").contains("unclear-address");
    }

    @ParameterizedTest
    @CsvSource({
        "TCP4 203.0.113.7 192.0.2.1 4711 7000, 203.0.113.7",
        "TCP6 2001:db8::7 2001:db8::1 4711 7000, 2001:db8::7",
        "TCP6 ::ffff:203.0.113.7 ::ffff:192.0.2.1 4711 7000, 203.0.113.7",
        "UNKNOWN, 127.0.0.1"
    })
    void proxyHeadersOfVersion1NameTheClient(String words, String client) throws Exception {
        start(true, PROXY);

        assertThat(seen(ask(PROXY, "PROXY " + words + "\r\n", ""))).isEqualTo(client);
    }

    @ParameterizedTest
    @CsvSource({
        "2111 000c cb007107 c0000201 1267 1b58, 203.0.113.7",
        "2121 0024 20010db8000000000000000000000007 20010db8000000000000000000000001 1267 1b58, 2001:db8::7",
        "2000 0000, 127.0.0.1"
    })
    void proxyHeadersOfVersion2NameTheClient(String header, String client) throws Exception {
        start(true, PROXY);
        byte[] bytes = bytes(SIGNATURE_OF_VERSION_2 + header.replace(" ", ""));

        assertThat(seen(ask(PROXY, new String(bytes, ISO_8859_1), ""))).isEqualTo(client);
    }

    private static byte[] bytes(String hex) {
        return Bytes.fromHex(hex).toArray();
    }

    @Test
    void onlyTrustedProxiesMaySendProxyHeaders() throws Exception {
        start(true, PROXY);

        String answer = ask(STRANGER, "PROXY TCP4 203.0.113.7 192.0.2.1 4711 7000\r\n", "");

        assertThat(answer).isEmpty();
        assertThat(FutureResult.now(tracker.stats()).refusals()).containsEntry("untrusted-proxy", 1L);
        assertThat(FutureResult.now(tracker.stats()).swarmAnnounces()).isZero();
    }

    @Test
    void aProxyMayOpenMoreConnectionsThanAClient() throws Exception {
        HttpLimits limits = HttpLimits.standard().with(new HttpLimits.Connections(10, 1));
        start(TrackerOptions.standard().with(limits).behind(trusted(PROXY, "10.0.0.0/8"), true));
        String ofClient = "PROXY TCP4 203.0.113.7 192.0.2.1 4711 7000\r\n";
        String ofProxy = "PROXY TCP4 10.0.0.9 192.0.2.1 4711 7000\r\n";
        try (Socket client = open(PROXY, ofClient + "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n");
                Socket proxy = open(PROXY, ofProxy + "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n")) {
            assertThat(client.getInputStream().read()).isEqualTo('H');
            assertThat(proxy.getInputStream().read()).isEqualTo('H');

            assertThat(ask(PROXY, ofClient, "")).isEmpty();
            assertThat(seen(ask(PROXY, ofProxy, "X-Forwarded-For: 203.0.113.8\r\n")))
                    .isEqualTo("203.0.113.8");
        }
    }

    @Test
    void warnsWhileNearlyAllClientsShareOneAddress() throws Exception {
        AtomicLong nowMillis = new AtomicLong(System.currentTimeMillis());
        start(TrackerOptions.standard().with(() -> Instant.ofEpochMilli(nowMillis.get())));
        for (int port = 7_000; port < 7_050; port++) {
            ask(PROXY, "", "X-Forwarded-For: 203.0.113.7\r\n", port);
        }
        assertThat(warnings()).isEmpty();

        nowMillis.addAndGet(SharedAddress.WINDOW_MILLIS);

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("--trusted-proxy")
                .doesNotContain(PROXY);
        nowMillis.addAndGet(SharedAddress.WINDOW_MILLIS);
        assertThat(warnings()).isEmpty();
    }

    private List<?> warnings() {
        return new JsonObject(new String(Web.get(tracker.url() + "/stats").body(), US_ASCII))
                .getJsonArray("warnings")
                .getList();
    }

    private String ask(String source, String introduction, String headers) throws IOException {
        return ask(source, introduction, headers, 7_001);
    }

    /** Announces from this address, and returns everything received until the connection is closed. */
    private String ask(String source, String introduction, String headers, int port) throws IOException {
        String request = "GET /announce?info_hash=" + "h".repeat(20) + "&peer_id=" + "p".repeat(20) + "&port=" + port
                + "&left=1 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n" + headers + "\r\n";
        try (Socket socket = open(source, introduction + request)) {
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            socket.getInputStream().transferTo(answer);
            return answer.toString(ISO_8859_1);
        } catch (SocketException reset) {
            return "";
        }
    }

    private Socket open(String source, String text) throws IOException {
        Socket socket =
                new Socket(InetAddress.getByName("127.0.0.1"), tracker.port(), InetAddress.getByName(source), 0);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String seen(String answer) throws MalformedException {
        assertThat(answer).startsWith("HTTP/1.1 200 ");
        byte[] body = answer.substring(answer.indexOf("\r\n\r\n") + 4).getBytes(ISO_8859_1);
        SwarmReply reply = HttpReplyReader.announced(body).fold(announced -> announced, refusal -> {
            throw new AssertionError("refused: " + refusal);
        });
        return reply.notes().seenAt().orElseThrow().text();
    }
}
