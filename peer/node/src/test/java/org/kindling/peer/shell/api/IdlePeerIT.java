package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a peer reports is current even if nothing happens to it. */
final class IdlePeerIT {
    @Test
    void aBanIsNotListedAfterItsEnd(@TempDir Path directory) throws Exception {
        AtomicLong skippedSeconds = new AtomicLong();
        try (ApiFixture peer = ApiFixture.idle(directory, () -> Instant.now().plusSeconds(skippedSeconds.get()))) {
            peer.post("/v1/bans", "{\"whom\":\"203.0.113.7\",\"seconds\":1,\"reason\":\"floods\"}");
            skippedSeconds.set(2);

            assertThat(peer.get("/v1/bans").json().getJsonArray("bans")).isEmpty();
        }
    }
}
