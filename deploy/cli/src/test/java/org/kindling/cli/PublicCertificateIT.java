package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;
import org.kindling.tracker.PrivateAuthority;
import org.kindling.tracker.PrivateAuthority.Period;

/** The public listener with a certificate of the operator. */
@Tag("processes")
final class PublicCertificateIT {
    private static final Period VALID = Period.lasting(Duration.ofDays(10));

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final int port = FreePort.take();

    /** Rationale: Vert.x closes a client that nothing references. */
    private final List<HttpClient> clients = new ArrayList<>();

    private PrivateAuthority authority;

    @BeforeEach
    void createNetwork() throws Exception {
        authority = PrivateAuthority.create();
        authority.publish(directory.resolve("root.pem"));
        CommandOutput.by("network", "create", "club", "--slot", "500ms", "--out", path("club"))
                .ok();
    }

    @AfterEach
    void closeClients() {
        vertx.close().await();
    }

    @Test
    void withAnExpiredCertificateTheValidatorGoesOnAndUsesTheNextOne() throws Exception {
        Instant now = Instant.now();
        authority.issue(
                directory, new Period(now.minus(Duration.ofDays(100)), now.minus(Duration.ofDays(10))), "localhost");
        try (Kindling peer = start("--public-certificate-key=privkey.pem")) {
            peer.ready();
            awaitFinality();
            assertThat(peer.story()).contains("phones cannot connect, because the certificate expired");
            assertThat(CommandOutput.by("doctor", "--data", path("me"), "--json")
                            .out())
                    .contains("wallets-unreachable");

            authority.issue(directory, VALID, "localhost");

            Patience.until("the warning ends", () -> !listener().has("warning"));
            assertThat(status(connect(new Http2Settings()), HttpMethod.GET, "/"))
                    .isEqualTo(200);
        }
    }

    @Test
    void withoutItsCertificateTheValidatorGoesOnAndServesWalletsOnceItIsThere() throws Exception {
        try (Kindling peer = start("--public-key=privkey.pem")) {
            assertThat(peer.ready().path("wallets").asText("")).isEmpty();
            awaitFinality();
            assertThat(peer.story()).contains("fullchain.pem' does not exist");
            assertThatThrownBy(() -> connect(new Http2Settings())).isInstanceOf(Exception.class);

            authority.issue(directory, VALID, "localhost");

            Patience.until("the warning ends", () -> !listener().has("warning"));
            assertThat(listener().path("url").asText()).isEqualTo("https://localhost:" + port);
            assertThat(status(connect(new Http2Settings()), HttpMethod.GET, "/"))
                    .isEqualTo(200);
        }
    }

    @Test
    void theAdviceForAWildcardAndForAMissingKeyNamesOptionsThatHelp() throws Exception {
        authority.issue(directory, VALID, "*.club.example");

        Kindling.Said withoutKey = start().end();
        assertThat(withoutKey.exitCode()).isEqualTo(1);
        assertThat(withoutKey.err()).contains("--public-certificate-key FILE");

        try (Kindling peer = start("--public-key=privkey.pem")) {
            assertThat(peer.ready().path("wallets").asText("")).isEmpty();
            assertThat(peer.story()).contains("--public-url");
            assertThat(CommandOutput.by("wallet", "link", "--data", path("me")).err())
                    .contains("--public-url");
        }
        try (Kindling peer = start("--public-key=privkey.pem", "--public-url=https://pay.club.example")) {
            assertThat(peer.ready().path("wallets").asText()).isEqualTo("https://pay.club.example");
            assertThat(listener().has("warning")).isFalse();
        }
    }

    @Test
    void oneConnectionOfHttp2CarriesEightStreamsAndFurtherRequests() throws Exception {
        authority.issue(directory, VALID, "localhost");
        try (Kindling peer = start("--public-key=privkey.pem")) {
            peer.ready();
            awaitFinality();
            HttpClientConnection connection = connect(new Http2Settings());

            for (int stream = 0; stream < 8; stream++) {
                assertThat(status(connection, HttpMethod.GET, "/v1/events/final"))
                        .isEqualTo(200);
            }

            assertThat(status(connection, HttpMethod.GET, "/v1/events/final")).isEqualTo(429);
            assertThat(status(connection, HttpMethod.GET, "/v1/head")).isEqualTo(200);
        }
    }

    @Test
    void aClientThatHoldsAnAnswerBackLosesItsConnectionAlthoughItKeepsAsking() throws Exception {
        authority.issue(directory, VALID, "localhost");
        try (Kindling peer = start("--public-key=privkey.pem")) {
            peer.ready();
            HttpClientConnection connection = connect(new Http2Settings().setInitialWindowSize(100));
            AtomicBoolean isClosed = new AtomicBoolean();
            connection.closeHandler(closed -> isClosed.set(true));

            connection
                    .request(HttpMethod.GET, "/wallet.css")
                    .compose(HttpClientRequest::send)
                    .map(answer -> answer.exceptionHandler(closed -> {}).pause())
                    .await();
            vertx.setPeriodic(
                    1_000, timer -> connection.request(HttpMethod.HEAD, "/").compose(HttpClientRequest::send));

            Patience.until("the peer closes the connection", isClosed::get);
        }
    }

    private Kindling start(String... more) throws Exception {
        List<String> line = List.of(
                "peer",
                "--network=club",
                "--validator=club/validator-1.wallet",
                "--data=me",
                "--listen=127.0.0.1:0",
                "--public-listen=127.0.0.1:" + port,
                "--public-certificate=fullchain.pem",
                "--json");
        return InJvm.start(directory, Namespaces.concat(line, more).toArray(String[]::new));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private JsonNode listener() throws Exception {
        return Kindling.api(directory.resolve("me")).read("/v1/wallets").path("listener");
    }

    private void awaitFinality() throws Exception {
        Patience.until(
                "a block is final",
                () -> Kindling.api(directory.resolve("me"))
                                .read("/v1/status")
                                .at("/finality/final/height")
                                .asLong()
                        > 0);
    }

    private HttpClientConnection connect(Http2Settings settings) {
        var client = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setUseAlpn(true)
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setAlpnVersions(List.of(HttpVersion.HTTP_2))
                .setInitialSettings(settings)
                .setTrustOptions(new PemTrustOptions().addCertPath(path("root.pem"))));
        clients.add(client);
        return client.connect(new HttpConnectOptions()
                        .setServer(SocketAddress.inetSocketAddress(port, "127.0.0.1"))
                        .setHost("localhost")
                        .setPort(port))
                .await();
    }

    private static int status(HttpClientConnection connection, HttpMethod method, String path) {
        return connection
                .request(method, path)
                .compose(HttpClientRequest::send)
                .onSuccess(answer -> answer.exceptionHandler(closed -> {}))
                .map(HttpClientResponse::statusCode)
                .await();
    }
}
