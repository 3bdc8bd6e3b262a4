package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.body;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.http.AllowedOrigins;
import org.kindling.http.FailedTokenAttempts;
import org.kindling.peer.boundary.PeerView;

/** Access control of the API: every combination of what the gate checks. */
final class GateIT {
    private static final String EVIL = "http://evil.example";

    private ApiFixture peer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        peer = ApiFixture.idle(directory);
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
    }

    /** One row of the matrix. */
    private record Row(String verb, boolean ourHost, boolean ourPage, boolean ourToken, boolean ourType) {
        boolean isLegal() {
            return verb.equals("POST") && ourHost && ourPage && ourToken && ourType;
        }

        int status() {
            if (!ourHost) {
                return 421;
            }
            if (!ourPage) {
                return 403;
            }
            if (!verb.equals("POST")) {
                return 405;
            }
            if (!ourToken) {
                return 401;
            }
            return ourType ? 202 : 415;
        }
    }

    private static List<Row> matrix() {
        List<Row> rows = new ArrayList<>();
        for (String verb : List.of("GET", "POST", "PUT")) {
            for (int bits = 0; bits < 16; bits++) {
                rows.add(new Row(verb, (bits & 1) == 0, (bits & 2) == 0, (bits & 4) == 0, (bits & 8) == 0));
            }
        }
        return rows;
    }

    private RawResponse send(Row row) throws Exception {
        RawRequest request = peer.request(row.verb(), "/v1/txs")
                .with("Authorization", "Bearer " + (row.ourToken() ? peer.node.apiToken() : "0".repeat(64)))
                .with("Content-Type", row.ourType() ? "application/json" : "text/plain")
                .body(body(peer.payment(0)).getBytes(UTF_8));
        if (!row.ourHost()) {
            request.with("Host", "evil.example:" + peer.address().getPort());
        }
        if (!row.ourPage()) {
            request.with("Origin", EVIL);
        }
        return request.send();
    }

    @Test
    void onlyTheOneLegalRowOfFortyEightChangesAnything() throws Exception {
        List<Row> rows = matrix();

        for (Row row : rows) {
            if (!row.isLegal()) {
                assertThat(send(row).status()).as(row.toString()).isEqualTo(row.status());
                assertThat(waiting()).as(row.toString()).isZero();
            }
        }

        assertThat(rows).hasSize(48).filteredOn(Row::isLegal).hasSize(1);
        assertThat(send(new Row("POST", true, true, true, true)).status()).isEqualTo(202);
        assertThat(waiting()).isEqualTo(1);
    }

    private int waiting() throws Exception {
        return settle(peer.node.ask(PeerView::mempoolSize));
    }

    @Test
    void onlyKnownHostNamesAreAccepted() throws Exception {
        int port = peer.address().getPort();

        for (String good : List.of("localhost", "LOCALHOST:" + port, "127.0.0.1", "[::1]:" + port)) {
            assertThat(peer.request("GET", "/livez").with("Host", good).send().status())
                    .as(good)
                    .isEqualTo(200);
        }
        for (String evil : List.of(
                "evil.example",
                "localhost.evil.example",
                "127.0.0.1.nip.example",
                "127.0.0.1@evil.example",
                "localhost:x",
                "0.0.0.0:" + port,
                "[::]",
                "localhost:80:80")) {
            RawResponse answer =
                    peer.request("GET", "/livez").with("Host", evil).send();
            assertThat(answer.status()).as(evil).isIn(400, 421);
        }
        assertThat(peer.request("GET", "/livez").without("Host").send().status())
                .isIn(400, 421);
        assertThat(peer.request("GET", "/livez")
                        .with("host", "evil.example")
                        .send()
                        .status())
                .isIn(400, 421);
    }

    @Test
    void otherWebPagesMayNotEvenRead() throws Exception {
        RawResponse strange =
                peer.request("GET", "/v1/status").with("Origin", EVIL).send();
        RawResponse own = peer.request("GET", "/v1/status")
                .with("Origin", peer.server.url())
                .send();

        assertThat(strange.fault()).isEqualTo("origin");
        assertThat(own.status()).isEqualTo(200);
        assertThat(own.headers()).doesNotContainKey("Access-Control-Allow-Origin");
        assertThat(own.header("Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        assertThat(own.header("Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void theStatusPageManagesPeersWithTheTokenButSubmitsNoTransactions() throws Exception {
        byte[] endpoint = "{\"endpoint\": \"127.0.0.1:9\"}".getBytes(UTF_8);

        RawResponse authorised = peer.change("/v1/instructions/befriend")
                .with("Origin", peer.server.url())
                .body(endpoint)
                .send();
        RawResponse withoutToken = peer.request("POST", "/v1/instructions/befriend")
                .with("Origin", peer.server.url())
                .with("Content-Type", "application/json")
                .body(endpoint)
                .send();
        RawResponse ofAnotherPage = peer.change("/v1/instructions/befriend")
                .with("Origin", EVIL)
                .body(endpoint)
                .send();
        RawResponse transaction = peer.change("/v1/txs")
                .with("Origin", peer.server.url())
                .body(body(peer.payment(0)).getBytes(UTF_8))
                .send();

        assertThat(authorised.status()).isEqualTo(200);
        assertThat(withoutToken.fault()).isEqualTo("token");
        assertThat(ofAnotherPage.fault()).isEqualTo("origin");
        assertThat(transaction.fault()).isEqualTo("origin");
        for (String method : List.of("POST", "DELETE")) {
            String path = method.equals("POST") ? "/v1/bans" : "/v1/bans/203.0.113.7";
            assertThat(peer.change(method, path).with("Origin", EVIL).send().fault())
                    .as(method)
                    .isEqualTo("origin");
        }
    }

    @Test
    void anAllowedOriginReadsAndChangesThroughCors() throws Exception {
        ApiServer server = peer.serve(new ApiOptions(
                "127.0.0.1",
                0,
                peer.node.apiToken(),
                List.of(),
                new AllowedOrigins(List.of("HTTPS://Wallet.example:443/"))));
        URI address = URI.create(server.url());
        String wallet = "https://wallet.example";

        RawResponse preflight = new RawRequest(address, "OPTIONS", "/v1/txs")
                .with("Origin", wallet)
                .with("Access-Control-Request-Method", "POST")
                .with("Access-Control-Request-Headers", "authorization,content-type")
                .send();
        RawResponse reading = new RawRequest(address, "GET", "/v1/status")
                .with("Origin", wallet)
                .send();
        RawResponse changing = new RawRequest(address, "POST", "/v1/txs")
                .with("Origin", wallet)
                .with("Authorization", "Bearer " + peer.node.apiToken())
                .with("Content-Type", "application/json")
                .body(body(peer.payment(0)).getBytes(UTF_8))
                .send();
        RawResponse withoutToken = new RawRequest(address, "POST", "/v1/txs")
                .with("Origin", wallet)
                .send();

        assertThat(preflight.status()).isEqualTo(204);
        assertThat(preflight.header("Access-Control-Allow-Origin")).isEqualTo(wallet);
        assertThat(preflight.header("Access-Control-Allow-Methods").split(",")).contains("GET", "POST", "DELETE");
        assertThat(preflight.header("Access-Control-Allow-Headers").split(","))
                .contains("Authorization", "Content-Type");
        assertThat(preflight.headers()).doesNotContainKey("Access-Control-Allow-Credentials");
        assertThat(reading.status()).isEqualTo(200);
        assertThat(reading.header("Access-Control-Allow-Origin")).isEqualTo(wallet);
        assertThat(changing.status()).isEqualTo(202);
        assertThat(withoutToken.fault()).isEqualTo("token");
        assertThat(withoutToken.header("Access-Control-Allow-Origin"))
                .as("the page can read the error")
                .isEqualTo(wallet);
        for (String other : List.of(EVIL, "http://wallet.example", "https://wallet.example:8443", "null", "*")) {
            RawResponse refused = new RawRequest(address, "GET", "/v1/status")
                    .with("Origin", other)
                    .send();
            assertThat(refused.fault()).as(other).isEqualTo("origin");
            assertThat(refused.headers()).doesNotContainKey("Access-Control-Allow-Origin");
        }
    }

    @Test
    void aMissingTokenIsRefusedAtOnceAndWrongOnesAreRateLimited() throws Exception {
        RawResponse missing = peer.request("POST", "/v1/txs").send();

        assertThat(missing.fault()).isEqualTo("token");
        assertThat(missing.header("WWW-Authenticate")).isEqualTo("Bearer");
        assertThat(missing.json().getString("detail")).contains("api.token");
        for (int i = 0; i < FailedTokenAttempts.WAITING_MAX; i++) {
            peer.request("POST", "/v1/txs")
                    .with("Authorization", "Bearer wrong" + i)
                    .open();
        }
        assertThat(peer.request("POST", "/v1/txs")
                        .with("Authorization", "Bearer one more")
                        .send()
                        .status())
                .isEqualTo(429);
    }

    @Test
    void theRightTokenIsAcceptedHoweverManyWrongOnesWait() throws Exception {
        for (int i = 0; i < FailedTokenAttempts.WAITING_MAX; i++) {
            peer.request("POST", "/v1/txs")
                    .with("Authorization", "Bearer wrong" + i)
                    .open();
        }
        assertThat(peer.request("POST", "/v1/txs")
                        .with("Authorization", "Bearer one more")
                        .send()
                        .status())
                .isEqualTo(429);

        assertThat(peer.post("/v1/txs", body(peer.payment(0))).status()).isEqualTo(202);
    }

    @Test
    void anApiOnAWildcardReportsAReachableUrl() throws Exception {
        ApiServer everywhere = peer.serve(new ApiOptions("0.0.0.0", 0, peer.node.apiToken(), List.of()));
        URI address = URI.create(everywhere.url());

        RawResponse answer = new RawRequest(address, "GET", "/livez").send();

        assertThat(address.getHost()).isEqualTo("127.0.0.1");
        assertThat(answer.status()).isEqualTo(200);
    }

    @Test
    void configuredHostNamesAreAccepted() throws Exception {
        ApiServer named = peer.serve(
                new ApiOptions("127.0.0.1", 0, peer.node.apiToken(), List.of("Wallet.Example", "2001:db8::7")));
        URI address = URI.create(named.url());

        for (String good : List.of("wallet.example:80", "[2001:db8::7]:80")) {
            assertThat(new RawRequest(address, "GET", "/livez")
                            .with("Host", good)
                            .send()
                            .status())
                    .as(good)
                    .isEqualTo(200);
        }
    }
}
