package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Kindling;
import org.kindling.tracker.Patience;

@Tag("processes")
class KilledBenchIT {
    @TempDir
    private Path directory;

    @Test
    void theTrackerOfAKilledBenchmarkEnds() throws Exception {
        try (Kindling bench = Kindling.start(directory, "bench", "tracker", "--rounds", "1", "--duration", "60s")) {
            Patience.until(
                    "the benchmark has started a tracker",
                    () -> !children(bench).isEmpty());
            List<ProcessHandle> trackers = children(bench);

            bench.kill();

            for (ProcessHandle tracker : trackers) {
                assertThat(tracker.onExit().get(1, TimeUnit.MINUTES).isAlive()).isFalse();
            }
        }
    }

    private static List<ProcessHandle> children(Kindling bench) {
        return ProcessHandle.of(bench.pid()).stream()
                .flatMap(ProcessHandle::children)
                .toList();
    }
}
