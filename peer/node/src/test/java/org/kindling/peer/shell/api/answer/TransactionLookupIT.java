package org.kindling.peer.shell.api.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.peer.shell.api.answer.TransactionLookup.Indexed;
import org.kindling.peer.shell.api.answer.TransactionLookup.Status;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

final class TransactionLookupIT {
    private static final int NEWEST_BLOCKS_MAX = 2;

    @TempDir
    Path directory;

    @Test
    void noTransactionIsReportedAsUnknownWhileBlocksAreNotIndexed() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            peer.until(view -> view.head().height().value() > 3);

            assertThatThrownBy(() -> settle(stranger(peer, 0)))
                    .cause()
                    .isInstanceOf(RequestRejected.class)
                    .hasMessageContaining("at height 0 of");
            assertThat(settle(stranger(peer, 1_000))).isEmpty();
        }
    }

    @Test
    void aTransactionInABlockIsKnownWhenSubmittedAgainEvenAfterItsExpiry() throws Exception {
        Height expiry = Height.of(4);
        NetworkSpec network;
        Transaction lasting;
        Transaction brief;
        // A peer that mines could pass the expiry before the first submission.
        try (ApiFixture idle = ApiFixture.idle(directory)) {
            network = idle.spec;
            lasting = idle.payment(0);
            brief = idle.order(network, 1, 100, expiry).sign(ApiFixture.RICH);
            hand(idle, lasting);
            hand(idle, brief);
        }
        try (ApiFixture peer = ApiFixture.mining(directory, network)) {
            peer.until(view ->
                    view.account(Address.of(ApiFixture.RICH.publicKey())).nonce() == 2);
            peer.until(view -> view.head().height().compareTo(expiry) > 0);

            assertThat(hand(peer, lasting)).isEqualTo("known");
            assertThat(hand(peer, brief)).isEqualTo("known");
        }
    }

    @Test
    @Tag("processes")
    void eachTransactionOfALongArrayIsKnownWhenItIsSubmittedAgain() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            List<String> payments = new ArrayList<>();
            while (payments.size() < 300) {
                for (int i = 0; i < 60; i++) {
                    Transaction payment = peer.payment(payments.size());
                    hand(peer, payment);
                    payments.add(ApiFixture.body(payment));
                }
                peer.until(view ->
                        view.account(Address.of(ApiFixture.RICH.publicKey())).nonce() == payments.size());
            }

            JsonArray answers =
                    new JsonArray(peer.post("/v1/txs", payments.toString()).text());

            assertThat(answers)
                    .hasSameSizeAs(payments)
                    .extracting(answer -> ((JsonObject) answer).getString("level"))
                    .containsOnly("known");
        }
    }

    @Test
    void anotherTransactionWithAUsedNonceIsRefused() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            hand(peer, peer.payment(0));
            peer.until(view ->
                    view.account(Address.of(ApiFixture.RICH.publicKey())).nonce() == 1);

            RawResponse answer = peer.post(
                    "/v1/txs", ApiFixture.body(peer.order(peer.spec, 0, 7).sign(ApiFixture.RICH)));

            assertThat(answer.status()).isEqualTo(422);
            assertThat(answer.fault()).isEqualTo("nonce-used");
        }
    }

    private static String hand(ApiFixture peer, Transaction transaction) throws Exception {
        RawResponse answer = peer.post("/v1/txs", ApiFixture.body(transaction));
        assertThat(answer.status()).as(answer.text()).isIn(200, 202);
        return answer.json().getString("level");
    }

    private static io.vertx.core.Future<Optional<Status>> stranger(ApiFixture peer, long reach) {
        TransactionLookup status = new TransactionLookup(peer.node, NEWEST_BLOCKS_MAX);
        return peer.node.ask(view -> status.status(view, Hash.ZERO, new Indexed(Optional.empty(), Height.of(reach))));
    }
}
