package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.tracker.Patience;

/** What {@code /v1/status} says about damaged files and an index that cannot be written. */
final class DiskHealthIT {
    @TempDir
    private Path directory;

    @Test
    void aHealthyPeerHasACompleteIndexAndNoRepairs() throws Exception {
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            peer.until(view -> view.head().height().value() >= 2);

            JsonObject status = status(peer);

            assertThat(status.getJsonObject("index").getBoolean("complete")).isTrue();
            assertThat(status.getJsonObject("repairs").getInteger("count")).isZero();
        }
    }

    @Test
    void anIndexThatCannotBeWrittenIsReportedAndRecoversWithoutARestart() throws Exception {
        try (PeerFiles ofAPeer = PeerFiles.open(directory, report -> {})) {
            ofAPeer.nodeKey(new SecureRandom());
        }
        Path inTheWay = directory.resolve("index").resolve("transactions.db").resolve("full");
        Files.createDirectories(inTheWay);
        try (ApiFixture peer = ApiFixture.mining(directory)) {
            peer.until(view -> view.head().height().value() >= 2);
            peer.post("/v1/instructions/stop-mining", "{}");

            JsonObject status = status(peer);

            JsonObject index = status.getJsonObject("index");
            assertThat(index.getBoolean("complete")).isFalse();
            assertThat(index.getString("reason")).isEqualTo("failed");
            assertThat(index.getInteger("height")).isZero();
            assertThat(index.getString("words")).contains("up to height 0 of " + index.getInteger("target"));
            JsonObject repair =
                    status.getJsonObject("repairs").getJsonArray("latest").getJsonObject(0);
            assertThat(repair.getString("file")).isEqualTo("index");
            assertThat(repair.getString("words")).contains("cannot be deleted", "after a pause");
            assertThat(repair.getString("remedy")).contains("make room");

            Files.delete(inTheWay);
            Files.delete(inTheWay.getParent());
            Patience.until(
                    "the index is complete",
                    () -> status(peer).getJsonObject("index").getBoolean("complete"));
        }
    }

    private static JsonObject status(ApiFixture peer) throws Exception {
        RawResponse answer = peer.get("/v1/status");
        new ApiDescription(peer.get("/openapi.yaml").text()).holdAgainst("GET", "/v1/status", answer);
        return answer.json();
    }
}
