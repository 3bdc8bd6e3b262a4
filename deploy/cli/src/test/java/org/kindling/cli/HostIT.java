package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.PeerClient;
import org.kindling.protocol.identity.Capsule;

/** {@code kindling host} on loopback, in the order in which a club sets it up. */
@Tag("processes")
final class HostIT {
    @TempDir
    private Path directory;

    @Test
    void trackerRunsAloneUntilItsPeerHasANetwork() throws Exception {
        try (Kindling alone = host("--file-quota", "3GiB", "--remember")) {
            String url = alone.ready().path("tracker").asText();

            assertThat(alone.story()).contains("no public address", "--public-address");
            for (String command : List.of("status", "doctor")) {
                CommandOutput output = CommandOutput.by(command, "--data", data());
                assertThat(output.exitCode()).as(command).isEqualTo(ExitCode.NOT_READY.code());
                assertThat(output.err()).contains(url, "--join");
            }
            assertStops(alone);
        }
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());

        try (Kindling both = host("--network", "village")) {
            JsonNode ready = both.ready();

            Capsule capsule = Capsule.parse(ready.at("/peer/capsule").asText());
            assertThat(capsule.trackers()).containsExactly(ready.path("tracker").asText());
            assertThat(CommandOutput.by("status", "--data", data()).exitCode()).isZero();
            assertThat(PeerClient.of(Path.of(data()))
                            .status()
                            .files()
                            .orElseThrow()
                            .quotaBytes())
                    .as("remembered")
                    .isEqualTo(3L << 30);
            assertStops(both);
        }
        assertThat(CommandOutput.by("options", "--data", data(), "--forget", "tracker-listen")
                        .out())
                .contains("--file-quota")
                .doesNotContain("--tracker-listen");
    }

    @Test
    void publicAddressHasNoPort() {
        CommandOutput output = CommandOutput.by("host", "--data", data(), "--public-address", "club.example:7070");

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).contains("--public-address", "without a port");
        assertThat(directory).isEmptyDirectory();
    }

    private void assertStops(Kindling host) throws Exception {
        assertThat(CommandOutput.by("stop", "--data", data()).out()).contains("stopped");
        Kindling.Said said = host.end();
        assertThat(said.exitCode()).as(said.err()).isZero();
        assertThat(CommandOutput.by("status", "--data", data()).err()).contains("is not running", "kindling host");
    }

    private String data() {
        return directory.resolve("host").toString();
    }

    private Kindling host(String... more) throws IOException {
        List<String> line = new ArrayList<>(List.of(
                "host", "--data", data(), "--listen", "127.0.0.1:0", "--tracker-listen", "127.0.0.1:0", "--json"));
        line.addAll(List.of(more));
        return Kindling.start(directory, line.toArray(String[]::new));
    }
}
