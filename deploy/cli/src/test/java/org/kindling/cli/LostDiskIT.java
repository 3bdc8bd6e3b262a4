package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.Patience;

/** The only validator of a network starts on an empty data directory. */
@Tag("processes")
final class LostDiskIT {
    @TempDir
    private Path directory;

    @Test
    void aSecondHistoryNeedsAConfirmation() throws Exception {
        Kindling.ask(directory, "network", "create", "shop", "--slot", "500ms", "--out", "shop", "--json");
        try (Kindling peer = validator("a")) {
            peer.ready();
            Patience.until(
                    "a block is final",
                    () -> Kindling.api(directory.resolve("a"))
                                    .read("/v1/finality")
                                    .path("final")
                                    .path("height")
                                    .asLong()
                            > 0);
        }

        Kindling.Said refused = validator("b").end();

        assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(refused.err())
                .contains("has voted with this key", "--take-over")
                .contains("/a'");
        try (Kindling confirmed = validator("b", "--take-over")) {
            confirmed.ready();
        }
        assertThat(validator("b").end().err())
                .as("a take-over that was broken off before it signed")
                .contains("has voted with this key", "--take-over");
    }

    private Kindling validator(String data, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "peer", "--network", "shop", "--data", data, "--validator", "shop/validator-1.wallet", "--json"));
        line.addAll(List.of(more));
        return Kindling.start(directory, line.toArray(String[]::new));
    }
}
