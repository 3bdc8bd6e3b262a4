package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.RICH;
import static org.kindling.peer.shell.api.ApiFixture.body;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.route.ActivityRecorder;
import org.kindling.protocol.ledger.Address;

/** The activity of a real peer; the test takes most samples itself. */
final class ActivityRecorderIT {
    private static final int PAYMENTS = 2;

    @TempDir
    private Path directory;

    @Test
    void samplesCountEveryTransactionOnce() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            ActivityRecorder activity = peer.server.routes().activity();
            assertThat(settle(activity.sample())).isPositive();
            for (int nonce = 0; nonce < PAYMENTS; nonce++) {
                assertThat(peer.post("/v1/txs", body(peer.payment(nonce))).status())
                        .isEqualTo(202);
            }
            peer.until(view -> view.account(Address.of(RICH.publicKey())).nonce() == PAYMENTS);
            settle(activity.sample());
            settle(activity.sample());

            List<JsonObject> samples = samples(peer);

            assertThat(samples.stream()
                            .mapToLong(sample -> sample.getLong("transactions", 0L))
                            .sum())
                    .as(samples.toString())
                    .isEqualTo(PAYMENTS);
            assertThat(samples.get(0).containsKey("transactions"))
                    .as("a count since an unknown time")
                    .isFalse();
            JsonObject latest = samples.get(samples.size() - 1);
            assertThat(latest.getLong("height")).isPositive();
            assertThat(latest.getBoolean("caughtUp")).isTrue();
        }
    }

    @Test
    void onlyTheSamplesOfTheLastHourAreKept() throws Exception {
        try (ApiFixture peer = ApiFixture.idle(directory)) {
            ActivityRecorder activity = peer.server.routes().activity();
            for (int sample = 0; sample < ActivityRecorder.SAMPLES_MAX; sample++) {
                settle(activity.sample());
            }

            settle(activity.sample());

            assertThat(samples(peer)).hasSize(ActivityRecorder.SAMPLES_MAX);
        }
    }

    /** The answer of the API, which must match its description. */
    private static List<JsonObject> samples(ApiFixture peer) throws Exception {
        RawResponse answer = peer.get("/v1/activity");
        new ApiDescription(peer.get("/openapi.yaml").text()).holdAgainst("GET", "/v1/activity", answer);
        return answer.json().getJsonArray("samples").stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
