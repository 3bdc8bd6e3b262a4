package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.identity.Endpoint;

/** The only validator of a network made blocks while its clock was an hour ahead. */
@Tag("processes")
final class ClockAheadIT {
    @TempDir
    private Path directory;

    @Test
    void everyCommandSaysUntilWhenTheChainPausesAndWhatToDo() throws Exception {
        InJvm.ask(directory, "network", "create", "village", "--out", "village", "--json");
        try (Kindling first = start()) {
            first.ready();
        }
        try (Backdating ahead = new Backdating(Instant.now().plus(Duration.ofHours(1)))) {
            ahead.join(
                    directory.resolve("me"),
                    Endpoint.parse("127.0.0.1:4711"),
                    WalletFile.read(directory.resolve("village/validator-1.wallet")));
            ahead.run(Duration.ofMinutes(1));
        }

        try (Kindling peer = start()) {
            peer.ready();

            JsonNode pause =
                    InJvm.ask(directory, "status", "--data", "me", "--json").path("pause");
            assertThat(Instant.parse(pause.path("until").asText()))
                    .isAfter(Instant.now().plus(Duration.ofMinutes(30)));
            String words = pause.path("words").asText();
            assertThat(words).contains("in the future", pause.path("until").asText());
            assertThat(InJvm.run(directory, "status", "--data", "me").out())
                    .contains(words, "correct it", "wait", " min in the future");
            assertThat(InJvm.run(directory, "doctor", "--data", "me").out()).contains("! " + words);
            assertThat(InJvm.run(directory, "status", "--data", "me", "--ready", "--timeout", "0")
                            .err())
                    .contains(words);
            assertThat(Kindling.api(directory.resolve("me"))
                            .read("/v1/finality")
                            .path("words")
                            .asText())
                    .isEqualTo(words);
        }
    }

    private Kindling start() throws Exception {
        return InJvm.start(
                directory,
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--validator",
                "village/validator-1.wallet",
                "--json");
    }
}
