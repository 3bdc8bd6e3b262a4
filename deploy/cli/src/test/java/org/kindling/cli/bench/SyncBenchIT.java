package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.json.Json;
import org.kindling.bench.ledger.SyncBench;

/** The sync benchmark with a short chain. */
@Tag("processes")
class SyncBenchIT {
    @TempDir
    private Path directory;

    @Test
    void newPeerSynchronisesTheWholeChain() throws Exception {
        List<String> messages = new ArrayList<>();

        JsonNode result =
                new ObjectMapper().readTree(Json.write(new SyncBench(3_000, 2, directory, messages::add).run()));

        assertThat(result.path("verdict").asText()).isEqualTo("ok");
        assertThat(result.path("blocks").asInt()).isEqualTo(3);
        assertThat(messages).contains("a serving peer is at height 3");
    }
}
