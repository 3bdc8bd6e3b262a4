package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.POOR;
import static org.kindling.peer.shell.api.ApiFixture.RICH;
import static org.kindling.peer.shell.api.ApiFixture.body;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.tracker.Patience;

/** The history of accounts, through the API of a real peer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HistoryIT {
    private static final int PAYMENTS = 3;
    private static final String REFERENCE = "<b>Beiträge</b> \"5b\"";

    private ApiFixture peer;
    private ApiDescription description;
    private String rich;
    private String poor;
    private String miner;

    @BeforeAll
    void thePeerMinesPayments(@TempDir Path directory) throws Exception {
        peer = ApiFixture.mining(directory);
        description = new ApiDescription(peer.get("/openapi.yaml").text());
        rich = Address.of(RICH.publicKey()).text("kl");
        poor = POOR.text("kl");
        for (int nonce = 0; nonce < PAYMENTS; nonce++) {
            long units = 100 * (nonce + 1);
            assertThat(peer.post("/v1/txs", body(peer.payment(nonce))).status()).isEqualTo(202);
            peer.until(view -> view.account(POOR).balance().units() == units);
        }
        thePayerSaysWhatTheLastPaymentIsFor();
        assertThat(peer.post("/v1/instructions/stop-mining", "{}").status()).isEqualTo(200);
        miner = peer.get("/v1/blocks/1").json().getString("producer");
        long head = peer.get("/v1/head").json().getLong("height");
        Patience.until("the index has the head", () -> page(rich, "").getLong("indexedTo") >= head);
    }

    private void thePayerSaysWhatTheLastPaymentIsFor() throws Exception {
        Transaction stored = new TransactionBody(
                        peer.spec.id(),
                        peer.spec.branch(),
                        RICH.publicKey(),
                        PAYMENTS,
                        Amount.of(10),
                        Height.of(10_000),
                        new PaymentReference(peer.payment(PAYMENTS - 1).id(), REFERENCE).inscription())
                .sign(RICH);
        assertThat(peer.post("/v1/txs", body(stored)).status()).isEqualTo(202);
        peer.until(view -> view.account(Address.of(RICH.publicKey())).nonce() == PAYMENTS + 1);
    }

    @AfterAll
    void close() throws Exception {
        peer.close();
    }

    private RawResponse get(String address, String query) throws Exception {
        RawResponse answer = peer.get("/v1/accounts/" + address + "/history" + query);
        description.holdAgainst("GET", "/v1/accounts/{address}/history", answer);
        return answer;
    }

    private JsonObject page(String address, String query) throws Exception {
        RawResponse answer = get(address, query);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.json();
    }

    private static List<JsonObject> lines(JsonObject page) {
        return page.getJsonArray("lines").stream().map(JsonObject.class::cast).toList();
    }

    /** All lines, read in small pages. */
    private List<JsonObject> pages(String address, String filter) throws Exception {
        JsonObject page = page(address, "?count=2" + filter);
        List<JsonObject> all = new ArrayList<>(lines(page));
        while (page.containsKey("next")) {
            page = page(address, "?count=2" + filter + "&before=" + page.getString("next"));
            all.addAll(lines(page));
        }
        return all;
    }

    @Test
    void bothSidesAndTheTransactionSayWhatAPaymentIsFor() throws Exception {
        JsonObject stored = lines(page(rich, "")).get(0);
        JsonObject sent = lines(page(rich, "")).get(1);
        JsonObject received = lines(page(poor, "")).get(0);
        JsonObject earlier = lines(page(poor, "")).get(1);

        RawResponse payment = peer.get("/v1/txs/" + sent.getString("id"));

        description.holdAgainst("GET", "/v1/txs/{id}", payment);
        assertThat(List.of(stored, sent, received, payment.json()))
                .allSatisfy(shape -> assertThat(shape.getString("reference")).isEqualTo(REFERENCE));
        assertThat(stored.getString("payment")).isEqualTo(sent.getString("id"));
        assertThat(earlier.containsKey("reference")).isFalse();
    }

    @Test
    void aLineHasTheTimeOfItsBlockAndTheCounterparty() throws Exception {
        JsonObject sent = lines(page(rich, "")).get(1);
        JsonObject received = lines(page(poor, "")).get(0);
        JsonObject reward = lines(page(miner, "?kind=reward")).get(0);

        assertThat(sent.getJsonArray("to")).isEqualTo(new JsonArray().add(poor));
        assertThat(sent.containsKey("from")).isFalse();
        assertThat(received.getString("from")).isEqualTo(rich);
        assertThat(received.containsKey("to")).isFalse();
        assertThat(reward.fieldNames()).doesNotContain("from", "to");
        for (JsonObject line : List.of(sent, received, reward)) {
            assertThat(line.getString("time"))
                    .isEqualTo(peer.get("/v1/blocks/" + line.getString("block"))
                            .json()
                            .getString("time"));
        }
    }

    @Test
    void filteredPagesContainExactlyTheMatchingLines() throws Exception {
        List<JsonObject> payments = pages(rich, "");
        assertThat(payments).hasSize(PAYMENTS + 1);
        String middle = payments.get(1).getString("time");
        Instant time = Instant.parse(middle);
        Map<String, Predicate<JsonObject>> filters = Map.of(
                "&kind=reward",
                line -> line.getString("kind").equals("reward"),
                "&kind=transaction",
                line -> line.getString("kind").equals("transaction"),
                "&since=" + middle,
                line -> !Instant.parse(line.getString("time")).isBefore(time),
                "&until=" + middle,
                line -> !Instant.parse(line.getString("time")).isAfter(time),
                "&since=" + middle + "&until=" + middle,
                line -> line.getString("time").equals(middle),
                "&since=2000-01-01&until=9999-12-31",
                line -> true,
                "&until=2000-01-01",
                line -> false,
                "&since=9999-12-31T00:00:00%2B02:00",
                line -> false);

        for (String address : List.of(rich, poor, miner)) {
            List<JsonObject> all = pages(address, "");
            for (Map.Entry<String, Predicate<JsonObject>> filter : filters.entrySet()) {
                assertThat(pages(address, filter.getKey()))
                        .as(filter.getKey())
                        .isEqualTo(all.stream().filter(filter.getValue()).toList());
            }
        }
    }

    @Test
    void invalidFiltersAreRejectedWithTheValidForms() throws Exception {
        Map<String, String> details = Map.of(
                "kind=payment", "kind is reward or transaction, not 'payment'",
                "since=yesterday", "since is a date such as 2026-01-31, or a date-time such as 2026-01-31T18:30:00Z",
                "until=2026-02-30", "until is a date such as",
                "until=", "until is a date such as",
                "since=2026-01-02&until=2026-01-01", "since is later than until");

        for (Map.Entry<String, String> invalid : details.entrySet()) {
            RawResponse answer = get(rich, "?" + invalid.getKey());

            assertThat(answer.status()).as(invalid.getKey()).isEqualTo(400);
            assertThat(answer.json().getString("detail")).startsWith(invalid.getValue());
            assertThat(answer.json().getString("parameter"))
                    .isEqualTo(invalid.getKey().replaceAll("=.*", ""));
        }
    }
}
