package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** What is left of a command after a signal. */
@Tag("processes")
final class ShutdownIT {
    @TempDir
    private Path directory;

    private Path temporary;
    private Map<String, String> environment;

    @BeforeEach
    void useAnotherTemporaryDirectory() throws IOException {
        temporary = Files.createDirectory(directory.resolve("temporary"));
        environment = Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary);
    }

    @Test
    void aBenchmarkEndsItsTrackerAndDeletesItsFiles() throws Exception {
        try (Kindling bench = Kindling.start(directory, environment, "bench", "tracker", "--registered", "0")) {
            ProcessHandle process = ProcessHandle.of(bench.pid()).orElseThrow();
            Patience.until("a tracker runs", () -> process.children().count() == 1);
            ProcessHandle tracker = process.children().findFirst().orElseThrow();

            Kindling.Said said = bench.interrupt();

            assertThat(tracker.isAlive()).as("the tracker runs").isFalse();
            assertThat(said.err()).doesNotContain("\tat ");
            assertThat(files()).isEmpty();
        }
    }

    @Test
    void aKilledPeerLeavesNoTemporaryFiles() throws Exception {
        InJvm.run(directory, "network", "create", "village", "--out", "village");
        try (Kindling peer =
                Kindling.start(directory, environment, "peer", "--data", "me", "--network", "village", "--json")) {
            peer.ready();
            Patience.until(
                    "it has opened its index", () -> Files.exists(directory.resolve("me/index/transactions.db")));
        }

        assertThat(files()).isEmpty();
    }

    @Test
    void theNextBenchmarkDeletesTheFilesOfAKilledOne() throws Exception {
        try (Kindling killed = Kindling.start(directory, environment, "bench", "sync")) {
            Patience.until("it has created a peer", () -> files().size() > 3);
            killed.kill();
        }
        Path left = files().get(0);

        try (Kindling next = Kindling.start(directory, environment, "bench", "sync")) {
            Patience.until("the old directory is deleted", () -> !Files.exists(left));
            next.interrupt();
        }

        assertThat(files()).isEmpty();
    }

    /** All files in the temporary directory except those of the JVM itself. */
    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(temporary)) {
            return all.filter(file -> !file.equals(temporary))
                    .filter(file -> !file.toString().contains("hsperfdata"))
                    .toList();
        }
    }
}
