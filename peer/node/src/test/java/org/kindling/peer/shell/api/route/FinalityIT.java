package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiDescription;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.ApiOptions;
import org.kindling.peer.shell.api.ApiServer;
import org.kindling.peer.shell.api.RawRequest;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/** The confirmation status of a payment, in networks with and without validators. */
final class FinalityIT {
    @TempDir
    Path directory;

    @Test
    void aPaymentIsFinalAsSoonAsItsBlockIs() throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            Transaction payment = peer.payment(0);
            assertThat(peer.post("/v1/txs", ApiFixture.body(payment)).status()).isEqualTo(202);
            peer.until(view -> view.account(ApiFixture.POOR).balance().units() == 100);
            long height = standing(peer, payment).getLong("height");
            peer.until(view -> view.finality().lastHeight().value() >= height);

            JsonObject standing = standing(peer, payment);

            assertThat(standing.getString("status")).isEqualTo("final");
            assertThat(standing.getLong("depth")).isGreaterThan(1);
            assertThat(standing.getInstant("time"))
                    .isEqualTo(get(peer, "/v1/blocks/{ref}", "/v1/blocks/" + height)
                            .getInstant("time"))
                    .isBefore(standing.getInstant("finalAt"));
            assertThat(standing.containsKey("backing")).isFalse();
            assertThat(get(peer, "/v1/blocks/{ref}", "/v1/blocks/" + height).getString("status"))
                    .isEqualTo("final");
            JsonObject finality = get(peer, "/v1/finality", "/v1/finality");
            assertThat(finality.getString("state")).isEqualTo("works");
            assertThat(finality.getJsonObject("final").getLong("height")).isGreaterThanOrEqualTo(height);
            assertThat(finality.getDouble("votedLately")).isEqualTo(1);
            assertThat(finality.getInteger("validatorCount")).isEqualTo(1);
            assertThat(get(peer, "/v1/status", "/v1/status")
                            .getJsonObject("finality")
                            .getJsonObject("final")
                            .getLong("height"))
                    .isGreaterThanOrEqualTo(height);
        }
    }

    @Test
    void aClientThatWaitsForFinalityIsAnsweredWithIt() throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            Transaction payment = peer.payment(0);
            String path = "/v1/txs/" + payment.id().hex() + "?wait=";
            assertThat(peer.get(path + "final").status())
                    .as("an unknown transaction")
                    .isEqualTo(404);
            assertThat(peer.get(path + "soon").json().getString("parameter")).isEqualTo("wait");
            assertThat(peer.post("/v1/txs", ApiFixture.body(payment)).status()).isEqualTo(202);

            // Each answer before the final one takes two seconds; without waiting, there would be hundreds.
            assertThat(IntStream.range(0, 30))
                    .anySatisfy(request -> assertThat(
                                    get(peer, "/v1/txs/{id}", path + "final").getString("status"))
                            .isEqualTo("final"));
        }
    }

    @Test
    void aFinalBlockHasTheTimeOfItsFinalityUnlessItWasFinalBeforeTheStart() throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            Instant start = Instant.now();
            long height =
                    ApiFixture.settle(peer.node.ask(view -> view.head().height().value())) + 1;
            peer.until(view -> view.finality().lastHeight().value() >= height);

            JsonObject block = get(peer, "/v1/blocks/{ref}", "/v1/blocks/" + height);
            JsonObject genesis = get(peer, "/v1/blocks/{ref}", "/v1/blocks/0");

            Instant finalAt = block.getInstant("finalAt");
            assertThat(finalAt).isBetween(start, Instant.now());
            assertThat(block.containsKey("finalBefore")).isFalse();
            assertThat(genesis.containsKey("finalAt")).isFalse();
            assertThat(genesis.getInstant("finalBefore")).isBefore(finalAt);
            ApiServer startedLater = peer.serve(ApiOptions.loopback(0, peer.node.apiToken()));
            JsonObject seenLater = new RawRequest(URI.create(startedLater.url()), "GET", "/v1/blocks/" + height)
                    .send()
                    .json();
            assertThat(seenLater.containsKey("finalAt")).isFalse();
            assertThat(seenLater.getInstant("finalBefore")).isAfterOrEqualTo(finalAt);
        }
    }

    @Test
    @Tag("processes")
    void aPeerThatHasFollowedAFewBlocksReportsItsLoad() throws Exception {
        try (ApiFixture peer = ApiFixture.validating(directory)) {
            peer.until(view -> view.punctuality().blocks() >= 8);

            JsonObject load = get(peer, "/v1/status", "/v1/status").getJsonObject("load");

            assertThat(load.getInteger("ownTurns")).isPositive();
            assertThat(load.getString("words")).contains("slots of", "events wait up to");
        }
    }

    @Test
    void withTooManyValidatorsOfflineAPaymentIsAvailableAndItsBackingReported() throws Exception {
        try (ApiFixture peer = ApiFixture.outvoted(directory)) {
            Transaction payment = peer.payment(0);
            peer.post("/v1/txs", ApiFixture.body(payment));
            peer.until(view -> view.account(ApiFixture.POOR).balance().units() == 100);
            peer.until(view -> view.finality().isStalled());
            Height height = Height.of(standing(peer, payment).getLong("height"));
            peer.until(view -> view.backing(view.headerAt(height).orElseThrow().id()) > 0);

            JsonObject standing = standing(peer, payment);

            assertThat(standing.getString("status")).isEqualTo("available");
            assertThat(standing.getDouble("backing")).isEqualTo(0.25);
            JsonObject finality = get(peer, "/v1/finality", "/v1/finality?count=1");
            assertThat(finality.getString("state")).isEqualTo("stalled");
            assertThat(finality.getString("words"))
                    .contains(
                            "receives no votes",
                            "nothing above block 0 is final yet",
                            "25 % of the weight",
                            "finality resumes");
            assertThat(finality.getString("reason")).isEqualTo("isolated");
            assertThat(finality.getString("whenStalled")).isEqualTo("operator");
            assertThat(finality.getDouble("votedLately")).isEqualTo(0.25);
            assertThat(finality.getInteger("validatorCount")).isEqualTo(2);
            JsonObject absent = finality.getJsonArray("validators").getJsonObject(0);
            assertThat(absent.getDouble("share")).isEqualTo(0.75);
            assertThat(absent.getBoolean("votedLately")).isFalse();
            JsonObject recovery = finality.getJsonObject("recovery");
            assertThat(recovery.getJsonArray("operators"))
                    .containsExactly(ApiFixture.RICH.publicKey().hex());
            assertThat(recovery.getInteger("needed")).isEqualTo(1);
            assertThat(recovery.getJsonObject("lastFinal")).isEqualTo(finality.getJsonObject("final"));
            assertThat(get(peer, "/v1/head", "/v1/head").getString("status")).isEqualTo("available");
            get(peer, "/v1/blocks", "/v1/blocks");
            assertThat(peer.get("/metrics").text())
                    .contains(
                            "kindling_chain_final 0.0",
                            "kindling_chain_justified 0.0",
                            "kindling_finality_stalled 1.0");
        }
    }

    @Test
    void withoutValidatorsVotesAreNotReported() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            peer.until(view -> view.head().height().value() > 0);

            JsonObject head = get(peer, "/v1/head", "/v1/head");
            JsonObject finality = get(peer, "/v1/finality", "/v1/finality");

            assertThat(head.getString("status")).isEqualTo("available");
            assertThat(head.containsKey("backing")).isFalse();
            assertThat(finality.getString("state")).isEqualTo("off");
            assertThat(finality.getString("words")).contains("no validators");
            assertThat(finality.getJsonArray("validators")).isEmpty();
        }
    }

    private static JsonObject standing(ApiFixture peer, Transaction payment) throws Exception {
        return get(peer, "/v1/txs/{id}", "/v1/txs/" + payment.id().hex());
    }

    /** The response, which must match the API description. */
    private static JsonObject get(ApiFixture peer, String path, String asked) throws Exception {
        RawResponse answer = peer.get(asked);
        new ApiDescription(peer.get("/openapi.yaml").text()).holdAgainst("GET", path, answer);
        return answer.json();
    }
}
