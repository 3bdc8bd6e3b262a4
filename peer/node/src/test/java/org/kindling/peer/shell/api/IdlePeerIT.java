package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** What a peer reports is current even if nothing happens to it. */
final class IdlePeerIT {
    @Test
    void aBanIsNotListedAfterItsEnd(@TempDir Path directory) throws Exception {
        try (ApiFixture peer = ApiFixture.idle(directory)) {
            peer.post("/v1/bans", "{\"whom\":\"203.0.113.7\",\"seconds\":1,\"reason\":\"floods\"}");
            Instant over = Instant.now().plusSeconds(2);

            Patience.until("the ban has ended", () -> Instant.now().isAfter(over));

            assertThat(peer.get("/v1/bans").json().getJsonArray("bans")).isEmpty();
        }
    }
}
