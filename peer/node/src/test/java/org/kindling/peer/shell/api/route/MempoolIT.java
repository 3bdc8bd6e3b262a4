package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.RICH;
import static org.kindling.peer.shell.api.ApiFixture.body;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** The waiting transactions, through the API of a real peer that makes no blocks. */
final class MempoolIT {
    private static final int PAYMENTS = 6;

    @TempDir
    private Path directory;

    @Test
    void pagesContainEveryWaitingTransactionOnceAndPaymentsSayWhatTheyAreFor() throws Exception {
        try (ApiFixture peer = ApiFixture.idle(directory)) {
            ApiDescription description =
                    new ApiDescription(peer.get("/openapi.yaml").text());
            for (int nonce = 0; nonce < PAYMENTS; nonce++) {
                submit(peer, peer.payment(nonce));
            }
            submit(peer, reference(peer, peer.payment(2), "Fee class 5b"));

            List<JsonObject> whole = new ArrayList<>();
            String query = "?count=3";
            for (boolean hasMore = true; hasMore; ) {
                RawResponse answer = peer.get("/v1/mempool" + query);
                description.holdAgainst("GET", "/v1/mempool", answer);
                JsonObject page = answer.json();
                assertThat(page.getInteger("size")).isEqualTo(PAYMENTS + 1);
                page.getJsonArray("transactions").forEach(transaction -> whole.add((JsonObject) transaction));
                hasMore = page.containsKey("next");
                query = "?count=3&after=" + page.getString("next");
            }

            assertThat(whole.stream().map(transaction -> transaction.getInteger("nonce")))
                    .containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6);
            assertThat(whole.stream()
                            .filter(transaction -> transaction.containsKey("reference"))
                            .map(transaction -> transaction.getInteger("nonce")))
                    .as("the payment, and the transaction that stores its reference")
                    .containsExactlyInAnyOrder(2, PAYMENTS);
            for (String invalid : List.of("7", "1.2.3", "9999999999999999999.1")) {
                RawResponse answer = peer.get("/v1/mempool?after=" + invalid);
                assertThat(answer.status()).isEqualTo(400);
                assertThat(answer.json().getString("parameter")).isEqualTo("after");
            }
        }
    }

    private static void submit(ApiFixture peer, Transaction transaction) throws Exception {
        assertThat(peer.post("/v1/txs", body(transaction)).status()).isEqualTo(202);
    }

    private static Transaction reference(ApiFixture peer, Transaction payment, String text) {
        return new TransactionBody(
                        peer.spec.id(),
                        peer.spec.branch(),
                        RICH.publicKey(),
                        PAYMENTS,
                        Amount.of(10),
                        Height.of(10_000),
                        new PaymentReference(payment.id(), text).inscription())
                .sign(RICH);
    }
}
