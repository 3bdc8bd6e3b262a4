package org.kindling.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.PeerClient;
import org.kindling.client.PeerDirectory;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;

final class RouteClientIT {
    private static final String ACCOUNT =
            "{\"address\":\"kd1\",\"balance\":25,\"nonce\":0,\"nextNonce\":1,\"later\":true}";

    private static final ApiRoute<Void, Anything> CHANGE = PeerRoutes.START_MINING.readAs(Anything.class);

    private record Anything() {}

    private final HttpServer server;
    private final RouteClient client;
    private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();

    RouteClientIT() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.start();
        client = new RouteClient("http://127.0.0.1:" + server.getAddress().getPort() + "/", "secret", ServerKind.PEER);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void answersAreTypedKeepLaterFieldsAndShareOneConnection() throws IOException {
        serve(exchange -> answer(exchange, 200, ACCOUNT));

        assertThat(client.call(PeerRoutes.ACCOUNT.at("kd1")))
                .isEqualTo(new AccountAnswer("kd1", 25, 0, 1, Optional.empty(), Optional.empty()));
        assertThat(client.answer(PeerRoutes.ACCOUNT.at("kd1")).text()).isEqualTo(ACCOUNT);

        assertThat(requests.get(1).getRemoteAddress()).isEqualTo(requests.get(0).getRemoteAddress());
    }

    @Test
    void aChangeWhoseAnswerIsLostIsSentOnceAndMayHaveTakenEffect() {
        serve(HttpExchange::close);

        assertThatExceptionOfType(UnreachableException.class)
                .isThrownBy(() -> client.call(PeerRoutes.START_MINING.at()))
                .matches(failure -> !failure.isUnsent(), "may have been received");
        assertThatExceptionOfType(UnreachableException.class)
                .isThrownBy(() -> client.call(PeerRoutes.STOP_MINING.at()));

        assertThat(requests).extracting(HttpExchange::getRequestMethod).containsExactly("POST", "DELETE");
    }

    @Test
    void changesShareOneConnectionUntilTheServerEndsIt() throws IOException {
        serve(exchange -> {
            if (requests.size() == 3) {
                exchange.getResponseHeaders().add("Connection", "close");
            }
            answer(exchange, 200, "{}");
        });

        for (int i = 0; i < 4; i++) {
            client.call(CHANGE.at());
        }

        assertThat(requests.stream().map(HttpExchange::getRemoteAddress).distinct())
                .containsExactly(
                        requests.get(0).getRemoteAddress(), requests.get(3).getRemoteAddress());
        assertThat(requests.get(0).getRequestHeaders().getFirst("Authorization"))
                .isEqualTo("Bearer secret");
    }

    @Test
    void anInterruptionDoesNotLoseTheAnswerToAChange() throws IOException {
        Thread caller = Thread.currentThread();
        serve(exchange -> {
            caller.interrupt();
            answer(exchange, 200, "{}");
        });

        try {
            assertThat(client.answer(CHANGE.at()).text()).isEqualTo("{}");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void quickChangesShareTheQuestionWhichPeerAnswers(@TempDir Path data) throws IOException {
        KeyPair key = KeyPair.generate(new SecureRandom());
        Files.createFile(data.resolve(NodeKeyFile.NAME));
        NodeKeyFile.in(data).replace(key, Optional.empty(), new SecureRandom());
        Files.writeString(data.resolve(PeerDirectory.URL_FILE), client.url());
        Files.writeString(data.resolve(PeerDirectory.TOKEN_FILE), "secret");
        serve(exchange -> answer(
                exchange, 200, "{\"node\":\"" + NodeId.of(key.publicKey()).hex() + "\"}"));
        PeerClient peer = PeerClient.of(data);
        long start = System.nanoTime();

        for (int i = 0; i < 20; i++) {
            peer.call(CHANGE.at());
        }

        long quarterSeconds = (System.nanoTime() - start) / 250_000_000;
        assertThat(requests.stream()
                        .filter(request -> request.getRequestMethod().equals("GET"))
                        .count())
                .isBetween(1L, 1 + quarterSeconds);
    }

    @Test
    void theProxyOfTheJvmCarriesReadsAndSessionsButNeverSeesTheTokenOfAnApi() throws IOException {
        serve(exchange -> answer(exchange, 200, ACCOUNT));
        ProxySelector before = ProxySelector.getDefault();
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            String url = "http://127.0.0.1:" + closed.getLocalPort();
            ProxySelector.setDefault(ProxySelector.of(server.getAddress()));

            PeerClient.of(url).call(PeerRoutes.ACCOUNT.at("kd1"));
            PeerClient.ofWalletListener(url, "session").call(PeerRoutes.ACCOUNT.at("kd1"));
            assertThatExceptionOfType(UnreachableException.class)
                    .isThrownBy(() -> PeerClient.of(url, "secret").call(PeerRoutes.START_MINING.at()));

            assertThat(requests)
                    .extracting(request -> request.getRequestURI().toString())
                    .containsExactly(url + "/v1/accounts/kd1", url + "/v1/accounts/kd1");

            ProxySelector.setDefault(ProxySelector.of((InetSocketAddress) closed.getLocalSocketAddress()));
            assertThatExceptionOfType(UnreachableException.class)
                    .isThrownBy(() -> PeerClient.of(client.url()).status())
                    .withMessageContaining("proxy 127.0.0.1:" + closed.getLocalPort());
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @Test
    void theTokenFollowsNoRedirect() {
        serve(exchange -> {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            answer(exchange, 307, "moved");
        });

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> client.call(PeerRoutes.HEAD.at()))
                .withMessageContaining("307");

        assertThat(requests).hasSize(1);
    }

    @Test
    void aWrongTokenIsAProblemThatSaysWhereTheTokenIs() {
        serve(exchange -> answer(exchange, 401, "{}"));

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> client.call(PeerRoutes.START_MINING.at()))
                .withMessageContaining("api.token")
                .matches(problem -> problem.status() == 401 && problem.code().equals("token"));
    }

    @Test
    void anAnswerOfAnotherProgramIsNoResult() {
        serve(exchange -> answer(exchange, 200, "{\"address\":\"kd1\"}"));

        assertThatExceptionOfType(UnreachableException.class)
                .isThrownBy(() -> client.call(PeerRoutes.ACCOUNT.at("kd1")))
                .withMessageContaining(".balance is missing");
    }

    @Test
    void anEndlessAnswerIsCutOff() {
        serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[1 << 20]);
            }
        });

        assertThatExceptionOfType(UnreachableException.class).isThrownBy(() -> client.call(PeerRoutes.HEAD.at()));
    }

    @Test
    void aStoppedServerHasCertainlyReceivedNothing() throws IOException {
        serve(exchange -> answer(exchange, 200, "{}"));
        client.call(CHANGE.at());
        server.stop(0);

        assertThatExceptionOfType(UnreachableException.class)
                .isThrownBy(() -> client.call(PeerRoutes.START_MINING.at()))
                .withMessageContaining("no peer answers at")
                .matches(UnreachableException::isUnsent);
    }

    @Test
    void aTokenWithALineBreakIsRefusedWithoutBeingRepeated() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RouteClient.Location("http://127.0.0.1", "secret\nmore"))
                .withMessageNotContaining("secret");
    }

    private void serve(HttpHandler handler) {
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            requests.add(exchange);
            handler.handle(exchange);
        });
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
