package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.api.ApiFixture.POOR;
import static org.kindling.peer.shell.api.ApiFixture.RICH;
import static org.kindling.peer.shell.api.ApiFixture.body;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.status.ProposalRequest;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.IdentityReader;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;

/** Checks the API against its own description. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApiIT {
    private static final Hash NOWHERE = Hash.sha256(new byte[] {1});

    private ApiFixture peer;
    private ApiDescription description;

    @BeforeAll
    void aPeerMines(@TempDir Path directory) throws Exception {
        peer = ApiFixture.mining(directory);
        description = new ApiDescription(peer.get("/openapi.yaml").text());
        peer.until(view -> view.head().height().value() >= 2);
    }

    @AfterAll
    void close() throws Exception {
        peer.close();
    }

    private RawResponse get(String path, String asked) throws Exception {
        RawResponse answer = peer.get(asked);
        description.holdAgainst("GET", path, answer);
        return answer;
    }

    private RawResponse get(String path) throws Exception {
        return get(path, path);
    }

    private RawResponse post(String path, String asked, String body) throws Exception {
        RawResponse answer = peer.post(asked, body);
        description.holdAgainst("POST", path, answer);
        return answer;
    }

    private RawResponse delete(String path, String asked) throws Exception {
        RawResponse answer = peer.change("DELETE", asked).send();
        description.holdAgainst("DELETE", path, answer);
        return answer;
    }

    @Test
    void everyDocumentedOperationAnswersAsDocumented() throws Exception {
        theState();
        theChain();
        theTransactions();
        theStakes();
        theInvitations();
        theManualPeers();
        theMining();
        theConfirmations();
        theConfirmations();
        theInstructions();
        theBans();
        theProposals();
        theWallets();
        theBooks();
        thePledges();
        theFiles();
        theRest();

        assertThat(description.seen()).isEqualTo(description.operations());
    }

    @Test
    void aPeerThatKnowsOthersAndReachesNoneIsNotReady(@TempDir Path directory) throws Exception {
        try (ApiFixture cutOff = ApiFixture.cutOff(directory)) {
            RawResponse answer = cutOff.get("/readyz");

            description.holdAgainst("GET", "/readyz", answer);
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.text()).contains("no links to any of 1 known peers");
            assertThat(answer.json().getString("reason")).isEqualTo("isolated");
            assertThat(answer.json().getInteger("known")).isEqualTo(1);
            assertThat(cutOff.get("/v1/statement").json().getString("reason"))
                    .as("in place of empty books")
                    .isEqualTo("isolated");
        }
    }

    @Test
    void aFailedConnectionHasAReasonCodeBesideItsText(@TempDir Path directory) throws Exception {
        try (ApiFixture cutOff = ApiFixture.cutOff(directory)) {
            RawResponse answer = cutOff.get("/v1/discovery");
            for (int i = 0; i < 10_000 && answer.json().getJsonArray("refusals").isEmpty(); i++) {
                answer = cutOff.get("/v1/discovery");
            }

            description.holdAgainst("GET", "/v1/discovery", answer);
            JsonObject refusal = answer.json().getJsonArray("refusals").getJsonObject(0);
            assertThat(refusal.getString("reason")).isEqualTo("connection refused");
            assertThat(refusal.getString("end")).isEqualTo("not-connected");
            assertThat(refusal.getJsonObject("failure"))
                    .isEqualTo(new JsonObject().put("reason", "refused").put("host", "127.0.0.1:1"));
            RawResponse known = cutOff.get("/v1/peers/known");
            description.holdAgainst("GET", "/v1/peers/known", known);
            JsonObject unreachable = known.json().getJsonArray("peers").getJsonObject(0);
            assertThat(unreachable.getString("endpoint")).isEqualTo("127.0.0.1:1");
            assertThat(unreachable.getBoolean("manual")).isTrue();
            assertThat(unreachable.getInteger("failures")).isPositive();
            assertThat(unreachable.getJsonObject("refusal").getString("reason")).isEqualTo("connection refused");
            assertThat(unreachable.getString("lastTried"))
                    .isEqualTo(unreachable.getJsonObject("refusal").getString("at"));
        }
    }

    /** This network has version 1 of the rules and no validators; other tests have a club. */
    private void theBooks() throws Exception {
        assertThat(get("/v1/books").json().getBoolean("available")).isFalse();
        assertThat(get("/v1/settings/{name}", "/v1/settings/stall").json().containsKey("value"))
                .isFalse();
        assertThat(get("/v1/settings/{name}", "/v1/settings/colour").status()).isEqualTo(400);
        for (String path : List.of("/v1/topics", "/v1/topics/{name}", "/v1/topics/{name}/posts")) {
            assertThat(get(path, path.replace("{name}", "boats")).status()).isEqualTo(404);
        }
        assertThat(get("/v1/kept").json().getJsonArray("accounts")).isEmpty();
        assertThat(get("/v1/charges/{key}", "/v1/charges/" + NOWHERE.hex())
                        .json()
                        .getBoolean("kept"))
                .isFalse();
        assertThat(get("/v1/requests").json().getJsonArray("requests")).isEmpty();
        assertThat(get("/v1/requests/{id}", "/v1/requests/" + NOWHERE.hex())
                        .json()
                        .getString("reason"))
                .isEqualTo("unknown-request");
        for (String form : List.of("", "/csv", "/journal")) {
            assertThat(get("/v1/statement" + form).status()).as(form).isEqualTo(200);
        }
        assertThat(get("/v1/statement/proof").status()).isEqualTo(404);
    }

    /** This network has none; other tests have two clubs. */
    private void thePledges() throws Exception {
        assertThat(get("/v1/tabs").json().getJsonArray("tabs")).isEmpty();
        assertThat(get("/v1/tabs/{id}", "/v1/tabs/" + NOWHERE.hex()).text()).contains("unknown-tab");
        assertThat(get("/v1/partners").json().getJsonArray("partners")).isEmpty();
        assertThat(get("/v1/partners/{name}", "/v1/partners/rowing").text()).contains("unknown-partner");
        assertThat(get("/v1/partners/{name}/member", "/v1/partners/rowing/member")
                        .status())
                .isEqualTo(400);
        assertThat(get("/v1/partners/{name}/payments", "/v1/partners/rowing/payments")
                        .status())
                .isEqualTo(404);
        assertThat(get("/v1/partners/{name}/accounts", "/v1/partners/camp/accounts")
                        .status())
                .isEqualTo(404);
        assertThat(get("/v1/partners/{name}/letter", "/v1/partners/rowing/letter")
                        .status())
                .isEqualTo(401);
        assertThat(get("/v1/letters/member", "/v1/letters/member?called=Ben").status())
                .isEqualTo(403);
        assertThat(post("/v1/letters", "/v1/letters", "{}").text()).contains("no letter");
        String choice = "{\"account\": \"" + NOWHERE.hex() + "\", \"payee\": \"\", \"approvals\": []}";
        assertThat(post("/v1/exit-choices", "/v1/exit-choices", choice).text()).contains("has no parent");
        assertThat(post("/v1/sealed-passwords", "/v1/sealed-passwords", "{\"password\": \"" + NOWHERE.hex() + "\"}")
                        .text())
                .contains(NOWHERE.hex());
        assertThat(post("/v1/rent-cheques", "/v1/rent-cheques", "{}").status()).isEqualTo(400);
    }

    private void theFiles() throws Exception {
        String unknown = "/v1/files/" + NOWHERE.hex();
        assertThat(get("/v1/files").json().getJsonArray("files")).isEmpty();
        assertThat(get("/v1/files", "/v1/files?state=lost").status()).isEqualTo(400);
        assertThat(get("/v1/files/{id}", unknown).json().getString("reason")).isEqualTo("unknown-file");
        assertThat(get("/v1/files/{id}/content", unknown + "/content").status()).isEqualTo(401);
        RawResponse upload =
                peer.change("PUT", unknown + "/content").body(new byte[100]).send();
        description.holdAgainst("PUT", "/v1/files/{id}/content", upload);
        assertThat(upload.status()).isEqualTo(404);
        assertThat(get("/v1/file-space", "/v1/file-space?bytes=1&owner=" + NOWHERE.hex())
                        .json()
                        .getJsonObject("refusal")
                        .getString("reason"))
                .as("in an open network")
                .isEqualTo("not-storing");
        assertThat(post("/v1/file-checks", "/v1/file-checks", "{}").status()).isEqualTo(200);
    }

    private void theProposals() throws Exception {
        String path = "/v1/rules/proposals";
        RuleChange.Content upgrade = new RuleChange.Content(peer.spec.id(), 0, new RuleSet(2, 0), Height.GENESIS);
        String ofStranger = ProposalRequest.of(RuleChange.proposed(upgrade, KeyPair.generate(new SecureRandom()), 1))
                .change();

        assertThat(post(path, path, "{\"change\": \"no change\"}").status()).isEqualTo(400);
        assertThat(post(path, path, "{\"change\": \"" + ofStranger + "\"}")
                        .json()
                        .getString("reason"))
                .isEqualTo("proposal-refused");
    }

    private void theState() throws Exception {
        assertThat(get("/v1/status").json().getString("node"))
                .isEqualTo(peer.node.node().hex());
        assertThat(get("/v1/network").json().getString("id"))
                .isEqualTo(peer.spec.id().hex());
        assertThat(get("/v1/peers").json().getJsonArray("peers")).isEmpty();
        assertThat(get("/v1/peers/known").json().getJsonArray("peers")).isEmpty();
        assertThat(get("/v1/peers/known", "/v1/peers/known?count=0").status()).isEqualTo(400);
        get("/v1/discovery");
        assertThat(get("/v1/members").json().getJsonArray("members"))
                .as("open network")
                .isEmpty();
        assertThat(get("/v1/members/{key}", "/v1/members/" + NOWHERE.hex())
                        .json()
                        .getString("role"))
                .isEqualTo("none");
        assertThat(get("/v1/members/{key}", "/v1/members/anna").status()).isEqualTo(400);
        assertThat(get("/v1/members/{key}/forecast", "/v1/members/" + NOWHERE.hex() + "/forecast?role=none")
                        .text())
                .contains("this network is open");
        assertThat(get("/v1/activity").json().getInteger("stepSeconds")).isEqualTo(10);
        assertThat(get("/livez").json().getString("status")).isEqualTo("alive");
        assertThat(get("/readyz").json().getString("status")).isEqualTo("ready");
    }

    private void theChain() throws Exception {
        String head = get("/v1/head").json().getString("id");
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/" + head).json().getBoolean("onBestChain"))
                .isTrue();
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/1").json().getLong("height"))
                .isEqualTo(1);
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/0").json().getJsonArray("transactions"))
                .isEmpty();
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/999999").status()).isEqualTo(404);
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/" + NOWHERE.hex()).status())
                .isEqualTo(404);
        assertThat(get("/v1/blocks/{ref}", "/v1/blocks/newest").status()).isEqualTo(400);
        assertThat(get("/v1/blocks", "/v1/blocks?from=1&count=5").json().getJsonArray("blocks"))
                .hasSize(2);
        assertThat(get("/v1/blocks", "/v1/blocks?count=0").status()).isEqualTo(400);
        assertThat(get("/v1/blocks", "/v1/blocks?from=-1").status()).isEqualTo(400);
        assertThat(get("/v1/mempool", "/v1/mempool?count=101").status()).isEqualTo(400);
        assertThat(get("/v1/branches", "/v1/branches?count=5").json().getJsonArray("branches"))
                .allMatch(branch ->
                        ((JsonObject) branch).getLong("forkHeight") < ((JsonObject) branch).getLong("height"));
        assertThat(get("/v1/branches", "/v1/branches?count=0").status()).isEqualTo(400);
        assertThat(get("/v1/finality/certificate").status())
                .as("no validators here")
                .isEqualTo(404);
        assertThat(get("/v1/finality").json().getString("state")).isEqualTo("off");
        assertThat(get("/v1/finality", "/v1/finality?count=0").status()).isEqualTo(400);
    }

    private void theTransactions() throws Exception {
        Transaction payment = peer.payment(0);
        String one = "/v1/txs/" + payment.id().hex();
        assertThat(get("/v1/txs/{id}", one).json().getString("reason")).isEqualTo("unknown-transaction");
        assertThat(peer.get("/v1/transactions").json().getString("reason")).isEqualTo("unknown-path");
        assertThat(get("/v1/txs/{id}", "/v1/txs/last").status()).isEqualTo(400);

        assertThat(post("/v1/txs", "/v1/txs", body(payment)).json().getString("level"))
                .isEqualTo("logged");
        assertThat(get("/v1/txs/{id}", one).status())
                .as("between mempool and index")
                .isEqualTo(200);
        assertThat(post("/v1/txs/next", "/v1/txs/next", "[" + body(payment) + "," + body(peer.payment(5)) + "]")
                        .text())
                .as("a repetition, and a gap")
                .containsSubsequence(payment.id().hex(), "not-next");
        get("/v1/mempool");
        peer.until(view -> view.account(POOR).balance().units() == 100);

        assertThat(get("/v1/txs/{id}", one).json().getString("status")).isEqualTo("available");
        String rich = "/v1/accounts/" + Address.of(RICH.publicKey()).text("kl");
        assertThat(get("/v1/accounts/{address}", rich).json().getLong("nonce")).isEqualTo(1);
        String nonces = "/v1/accounts/{address}/nonces/{nonce}";
        assertThat(get(nonces, rich + "/nonces/0").json().getString("id"))
                .isEqualTo(payment.id().hex());
        assertThat(get(nonces, rich + "/nonces/1").json().getString("reason")).isEqualTo("unused-nonce");
        assertThat(get(nonces, rich + "/nonces/-1").status()).isEqualTo(400);
        assertThat(get("/v1/marks", "/v1/marks?account=" + POOR.text("kl"))
                        .json()
                        .getString("reason"))
                .isEqualTo("no-finality");
        JsonObject all =
                get("/v1/accounts/{address}/history", rich + "/history").json();
        String first = all.getJsonArray("lines").getJsonObject(0).getString("cursor");
        assertThat(get("/v1/accounts/{address}/history", rich + "/history?count=1&before=" + first)
                        .json()
                        .getJsonArray("lines"))
                .isEqualTo(new JsonArray(
                        all.getJsonArray("lines").stream().skip(1).limit(1).toList()));
        RawResponse invalid = get("/v1/accounts/{address}/history", rich + "/history?before=4.x");
        assertThat(invalid.status()).isEqualTo(400);
        assertThat(invalid.json().getString("detail"))
                .isEqualTo("before is a height, or the cursor of a line such as 12.3, not '4.x'");
        assertThat(invalid.json().getString("reason")).isEqualTo("invalid-parameter");
        assertThat(invalid.json().getString("parameter")).isEqualTo("before");
        assertThat(get("/v1/accounts/{address}", "/v1/accounts/invalid").status())
                .isEqualTo(400);
    }

    private void theStakes() throws Exception {
        String rich = "/v1/stakes/" + Address.of(RICH.publicKey()).text("kl") + "/";
        RawResponse answer =
                get("/v1/stakes/{address}/{validator}", rich + RICH.publicKey().hex());
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.text()).contains("no validators in this network");
    }

    private void theInvitations() throws Exception {
        Capsule capsule = Capsule.parse(get("/v1/capsule").json().getString("capsule"));
        assertThat(capsule.doors().get(0).endpoint()).isEqualTo(peer.node.endpoint());
        assertThat(IdentityReader.capsuleFile(get("/v1/capsule/file").body()).spec())
                .isEqualTo(peer.spec);
        assertThat(get("/v1/network/spec").status()).isEqualTo(401);
        RawResponse spec = peer.change("GET", "/v1/network/spec").send();
        description.holdAgainst("GET", "/v1/network/spec", spec);
        assertThat(LedgerReader.networkSpec(spec.body())).isEqualTo(peer.spec);
    }

    private void theManualPeers() throws Exception {
        assertThat(post("/v1/peers", "/v1/peers", "{\"endpoint\":\"[::1]:9\"}").status())
                .isEqualTo(200);
        assertThat(peer.get("/v1/peers/known").text()).contains("\"manual\":true");
        assertThat(delete("/v1/peers/{endpoint}", "/v1/peers/%5B::1%5D:9").status())
                .isEqualTo(200);
        assertThat(peer.get("/v1/peers/known").text()).doesNotContain("\"manual\":true");
        assertThat(post("/v1/peers", "/v1/peers", "{}").status()).isEqualTo(400);
        assertThat(delete("/v1/peers/{endpoint}", "/v1/peers/nowhere").status()).isEqualTo(400);
        assertThat(peer.request("DELETE", "/v1/peers/127.0.0.1:9").send().status())
                .isEqualTo(401);
    }

    private void theConfirmations() throws Exception {
        assertThat(post("/v1/time", "/v1/time", "{\"time\": \"" + Instant.now() + "\"}")
                        .status())
                .isEqualTo(200);
        assertThat(post("/v1/time", "/v1/time", "{\"time\": \"2001-01-01T00:00:00Z\"}")
                        .status())
                .isEqualTo(409);
        assertThat(post("/v1/time", "/v1/time", "{\"time\": \"today\"}").status())
                .isEqualTo(400);
        assertThat(post("/v1/first-start", "/v1/first-start", "").json().getBoolean("wasAwaited"))
                .isFalse();
    }

    private void theMining() throws Exception {
        assertThat(delete("/v1/mining", "/v1/mining").status()).isEqualTo(200);
        assertThat(get("/v1/status").json().getBoolean("mining")).isFalse();
        assertThat(post("/v1/mining", "/v1/mining", "").status()).isEqualTo(200);
        assertThat(get("/v1/status").json().getBoolean("mining")).isTrue();
    }

    private void theInstructions() throws Exception {
        String path = "/v1/instructions/{name}";
        assertThat(post(path, "/v1/instructions/stop-mining", "{}").status()).isEqualTo(200);
        assertThat(post(path, "/v1/instructions/mine", "").status()).isEqualTo(200);
        assertThat(post(path, "/v1/instructions/befriend", "{\"endpoint\":\"127.0.0.1:9\"}")
                        .status())
                .isEqualTo(200);
        assertThat(post(path, "/v1/instructions/unfriend", "{\"endpoint\":\"127.0.0.1:9\"}")
                        .status())
                .isEqualTo(200);
        assertThat(post(path, "/v1/instructions/befriend", "{\"endpoint\":9}").status())
                .isEqualTo(400);
        assertThat(post(path, "/v1/instructions/befriend", "{\"endpoint\":\"nowhere\"}")
                        .status())
                .isEqualTo(400);
        assertThat(post(path, "/v1/instructions/dance", "{}").status()).isEqualTo(404);
    }

    private void theBans() throws Exception {
        String ban = "{\"whom\":\"203.0.113.7\",\"seconds\":60,\"reason\":\"floods\"}";
        assertThat(post("/v1/bans", "/v1/bans", ban).json().getJsonArray("bans"))
                .hasSize(1);
        assertThat(get("/v1/bans").json().getJsonArray("bans").getJsonObject(0).getString("reason"))
                .isEqualTo("floods");
        assertThat(post("/v1/bans", "/v1/bans", ban.replace("60", "0")).status())
                .isEqualTo(400);
        for (String invalid : List.of("no host", "NONSENSE", "deadbeef123", "203.0.113")) {
            RawResponse refused = post("/v1/bans", "/v1/bans", ban.replace("203.0.113.7", invalid));
            assertThat(refused.status()).as(invalid).isEqualTo(400);
            assertThat(refused.text())
                    .contains(invalid, "a node id (40 hex digits), an IP address or a full host name");
        }
        RawResponse befriended =
                post("/v1/instructions/{name}", "/v1/instructions/befriend", "{\"endpoint\":\"203.0.113.7:9\"}");
        assertThat(befriended.status()).isEqualTo(409);
        assertThat(befriended.json().getString("detail")).contains("kindling peers unban 203.0.113.7");
        assertThat(befriended.json().getString("whom")).isEqualTo("203.0.113.7");
        RawResponse lifted = delete("/v1/bans/{whom}", "/v1/bans/203.0.113.7");
        assertThat(lifted.json().getJsonArray("bans")).isEmpty();
        assertThat(delete("/v1/bans/{whom}", "/v1/bans/%20").status()).isEqualTo(400);
    }

    /** This network has no validators, so nothing in it is final. */
    private void theWallets() throws Exception {
        assertThat(get("/v1/wallets").json().getJsonArray("urls")).isEmpty();
        assertThat(get("/v1/notarisations/{hash}", "/v1/notarisations/" + "ab".repeat(32))
                        .json()
                        .getJsonArray("transactions"))
                .isEmpty();
        assertThat(get("/v1/proof", "/v1/proof?since=x").json().getString("parameter"))
                .isEqualTo("since");
        assertThat(get("/v1/events/final").json().getString("reason")).isEqualTo("no-finality");
    }

    private void theRest() throws Exception {
        assertThat(get("/metrics").text())
                .contains("kindling_chain_height ", "kindling_facts_total{verb=\"accepted-block\"}");
        assertThat(get("/").text()).contains("Kindling peer");
        get("/openapi.yaml");
        try (EventStreamReader reader = new EventStreamReader(peer)) {
            description.holdAgainst("GET", "/v1/events", reader.answer());
        }
    }

    @Test
    void unknownQueryParametersAreIgnoredAndNamed() throws Exception {
        RawResponse answer = peer.get("/v1/blocks?_=1&count=1&z%C3%A4hl%2C=2");

        assertThat(answer.json().getJsonArray("blocks")).hasSize(1);
        assertThat(answer.header("Ignored-Parameters")).isEqualTo("_, z%C3%A4hl%2C");
        assertThat(answer.header("Vary")).contains("Prefer");
    }

    @Test
    void theClientAsksForStrictHandling() {
        assertThatThrownBy(() -> new ApiClient(peer.server.url(), "").read("/v1/blocks?cuont=1"))
                .isInstanceOf(ApiException.class)
                .hasMessage("unknown query parameter 'cuont'; allowed here: from, count");
    }

    @Test
    void strictHandlingRefusesUnknownQueryParametersOnEveryRoute() throws Exception {
        for (String operation : description.operations()) {
            if (!operation.startsWith("GET /v1/")) {
                continue;
            }
            String path = operation.substring("GET ".length());
            Set<String> allowed = description.queryParameters("GET", path);

            RawResponse answer = peer.request("GET", path.replaceAll("[{]\\w+[}]", "1") + "?cuont=5")
                    .with("Prefer", "handling=strict")
                    .send();

            assertThat(answer.status()).as(path).isEqualTo(400);
            assertThat(answer.json().getString("reason")).isEqualTo("invalid-parameter");
            assertThat(answer.json().getString("parameter")).isEqualTo("cuont");
            assertThat(answer.header("Preference-Applied")).isEqualTo("handling=strict");
            String detail = answer.json().getString("detail");
            assertThat(detail).startsWith("unknown query parameter 'cuont'; allowed here: ");
            assertThat(new TreeSet<>(List.of(detail.replaceAll(".*: ", "").split(", ", -1))))
                    .as(path)
                    .isEqualTo(allowed.isEmpty() ? Set.of("none") : allowed);
        }
    }

    @Test
    void everyRouteIsDocumented() {
        Set<String> routes = new TreeSet<>();

        peer.server.routes().router().getRoutes().stream()
                .filter(route -> route.methods() != null)
                .forEach(route -> route.methods().stream()
                        .filter(method -> !method.equals(HttpMethod.HEAD))
                        .forEach(method ->
                                routes.add(method + " " + route.getPath().replaceAll(":(\\w+)", "{$1}"))));

        assertThat(routes).isEqualTo(description.operations());
    }
}
