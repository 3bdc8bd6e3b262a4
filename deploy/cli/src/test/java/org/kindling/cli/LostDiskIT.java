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
        InJvm.ask(directory, "network", "create", "shop", "--slot", "500ms", "--out", "shop", "--json");
        try (Kindling peer = InJvm.start(directory, validator("a"))) {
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

        Kindling.Said refused = InJvm.run(directory, validator("b"));

        assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(refused.err())
                .contains("has voted with this key", "--take-over")
                .contains("/a'");
        try (Kindling confirmed = Kindling.start(directory, validator("b", "--take-over"))) {
            confirmed.ready();
        }
        assertThat(InJvm.run(directory, validator("b")).err())
                .as("a take-over that was broken off before it signed")
                .contains("has voted with this key", "--take-over");
    }

    private static String[] validator(String data, String... more) {
        List<String> line = new ArrayList<>(List.of(
                "peer", "--network", "shop", "--data", data, "--validator", "shop/validator-1.wallet", "--json"));
        line.addAll(List.of(more));
        return line.toArray(String[]::new);
    }
}
