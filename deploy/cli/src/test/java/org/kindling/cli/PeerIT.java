package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.tracker.Patience;

/** Options of {@code kindling peer}. */
@Tag("processes")
final class PeerIT {
    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @BeforeEach
    void createNetwork() throws Exception {
        InJvm.ask(
                directory,
                "network",
                "create",
                "village",
                "--out",
                "village",
                "--prefix",
                "vi",
                "--consensus",
                "pow",
                "--interval",
                "1",
                "--json");
    }

    @AfterEach
    void stopProcesses() {
        running.forEach(Kindling::close);
    }

    @Test
    void apiAcceptsLoopbackAndConfiguredHostNames() throws Exception {
        JsonNode ready = startPeer("--api-listen", "0.0.0.0:0", "--api-host", "village.example")
                .ready();

        assertThat(InJvm.ask(directory, "status", "--data", "me", "--json").path("node"))
                .isEqualTo(ready.path("node"));
        int port = URI.create(ready.path("api").asText()).getPort();
        assertThat(answerTo(port, "village.example")).startsWith("HTTP/1.1 200");
        assertThat(answerTo(port, "elsewhere.example")).startsWith("HTTP/1.1 421");
    }

    @Test
    void capsuleContainsAsManyTrackersAsFit() throws Exception {
        String[] trackers = Stream.of("a", "b", "c", "d")
                .flatMap(name -> Stream.of("--tracker", "http://127.0.0.1:1/" + name.repeat(150)))
                .toArray(String[]::new);

        JsonNode ready = startPeer(trackers).ready();

        Capsule capsule = Capsule.parse(ready.path("capsule").asText());
        assertThat(capsule.trackers()).hasSizeBetween(1, 3);
        assertThat(capsule.doors()).isNotEmpty();
    }

    @Test
    void aTrackerThatFalselyClaimsGzipIsLoggedWithoutAStackTrace() throws Exception {
        AtomicInteger announces = new AtomicInteger();
        HttpServer tracker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tracker.createContext("/", exchange -> {
            byte[] answer = "{\"intervalSeconds\":60}".getBytes(StandardCharsets.UTF_8);
            announces.incrementAndGet();
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
            exchange.sendResponseHeaders(200, answer.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(answer);
            }
        });
        tracker.start();
        try {
            String url = "http://127.0.0.1:" + tracker.getAddress().getPort();
            Kindling peer = spawn("peer", "--network", "village", "--data", "me", "--tracker", url, "--json");
            peer.ready();
            Patience.until("the peer has asked again", () -> announces.get() > 1);

            assertThat(peer.interrupt().err()).contains("lost-tracker", "GZIP").doesNotContain("\tat ");
        } finally {
            tracker.stop(0);
        }
    }

    @Test
    void resumedPeerAcceptsRewardAddressWithCustomPrefix() throws Exception {
        String alice = InJvm.ask(directory, "wallet", "new", "alice.wallet", "--prefix", "vi", "--json")
                .path("address")
                .asText();
        Kindling first = startPeer();
        first.ready();
        first.interrupt();

        Kindling resumed = start("peer", "--data", "me", "--mine", "--reward-to", alice, "--json");
        resumed.ready();

        Patience.until(
                "alice has mined",
                () -> Kindling.api(directory.resolve("me"))
                                .read("/v1/accounts/" + alice)
                                .path("balance")
                                .asLong()
                        > 0);
    }

    @Test
    void peerPrintsItsTrackersAndWhetherItMines() throws Exception {
        Kindling first = startPeer("--mine", "--tracker", "http://127.0.0.1:1");
        JsonNode asking = first.ready();
        first.interrupt();

        JsonNode resumed = start("peer", "--data", "me", "--json").ready();

        assertThat(asking.path("trackers")).extracting(JsonNode::asText).containsExactly("http://127.0.0.1:1");
        assertThat(asking.path("mining").asBoolean()).isTrue();
        assertThat(resumed.path("trackers")).isEmpty();
        assertThat(resumed.path("mining").asBoolean(true)).isFalse();
        assertThat(InJvm.ask(directory, "status", "--data", "me", "--json")
                        .path("mining")
                        .asBoolean(true))
                .isFalse();
    }

    @Test
    void stoppedPeerLeavesNoApiUrl() throws Exception {
        Kindling peer = spawn("peer", "--network", "village", "--data", "me", "--json");
        peer.ready();
        assertThat(directory.resolve("me").resolve("api.url")).exists();

        Kindling.Said said = peer.interrupt();

        assertThat(said.exitCode()).as(said.err()).isZero();
        assertThat(directory.resolve("me").resolve("api.url")).doesNotExist();
    }

    @Test
    void joiningPeerCanBeInterrupted() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Hash unknownNetwork = Hash.sha256(new byte[] {7});
            Door door = new Door(
                    NodeId.of(KeyPair.generate(new SecureRandom()).publicKey()),
                    new Endpoint("127.0.0.1", silent.getLocalPort()));
            Capsule capsule = new Capsule(
                    new NetworkId(unknownNetwork),
                    List.of(),
                    List.of(door),
                    new VouchedBlock(Height.GENESIS, Hash.ZERO));
            Kindling joining = spawn("peer", "--join", capsule.text(), "--data", "guest");
            Patience.until("it asks", () -> joining.story().contains("asks the peers and trackers of the capsule"));

            Kindling.Said said = joining.interrupt();

            assertThat(said.exitCode()).isZero();
            assertThat(said.err()).contains("stopped before it was ready").doesNotContain("did not start");
        }
    }

    @Test
    void anotherPeerOnTheSamePortDoesNotReceiveTheToken() throws Exception {
        Kindling peer = startPeer();
        peer.ready();
        peer.interrupt();
        AtomicReference<String> sent = new AtomicReference<>("");
        HttpServer otherPeer = stranger(sent);
        try {
            Files.writeString(
                    directory.resolve("me").resolve("api.url"),
                    "http://127.0.0.1:" + otherPeer.getAddress().getPort());

            Kindling.Said said = InJvm.run(
                    directory, "wallet", "send", "village/founder.wallet", "--notarise", "me/api.url", "--data", "me");

            assertThat(said.exitCode()).as(said.err()).isEqualTo(ExitCode.NOT_READY.code());
            assertThat(said.err()).contains("another peer");
            assertThat(sent.get()).contains("/v1/network").doesNotContain("Authorization");
        } finally {
            otherPeer.stop(0);
        }
    }

    /** Imitates the API of any peer in this network, and records the requests. */
    private static HttpServer stranger(AtomicReference<String> sent) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String heads = String.join(" ", exchange.getRequestHeaders().keySet());
            sent.updateAndGet(before -> before + exchange.getRequestURI() + " " + heads + "\n");
            String path = exchange.getRequestURI().getPath();
            String json = switch (path) {
                case "/v1/status" -> SampleJson.text("{'node':'" + "0".repeat(40) + "'}", StatusAnswer.class);
                case "/v1/network" -> SampleJson.text("{'addressPrefix':'vi','feePerKibMin':1}", NetworkAnswer.class);
                case "/v1/head" -> SampleJson.text("{}", HeadAnswer.class);
                default ->
                    SampleJson.text("{'address':'" + path.replace("/v1/accounts/", "") + "'}", AccountAnswer.class);
            };
            byte[] answer = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(answer);
            }
        });
        server.start();
        return server;
    }

    private static String answerTo(int port, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET /v1/head HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Kindling startPeer(String... more) throws IOException {
        List<String> line = new ArrayList<>(List.of("peer", "--network", "village", "--data", "me", "--json"));
        line.addAll(Arrays.asList(more));
        return start(line.toArray(String[]::new));
    }

    private Kindling start(String... line) throws IOException {
        Kindling process = InJvm.start(directory, line);
        running.add(process);
        return process;
    }

    /** For signals. */
    private Kindling spawn(String... line) throws IOException {
        Kindling process = Kindling.start(directory, line);
        running.add(process);
        return process;
    }
}
