package org.kindling.cli.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link Checker} without processes: the Java clients and the commands. */
final class BrokenGatewayIT {
    @TempDir
    private Path directory;

    @Test
    void theLedgerAgreesWithWhatEachCallerWasTold() throws Exception {
        try (Cluster cluster = new Cluster(directory, /* hasProcesses= */ false)) {
            cluster.start();
            Checker checker = new Checker(cluster, BrokenGatewayIT.class);
            Checker.Seeds seeds = Checker.Seeds.chosen("1..4");

            for (long first = seeds.first(); first <= seeds.last(); first += Scenario.TOGETHER_MAX) {
                checker.round(first, Math.min(seeds.last(), first + Scenario.TOGETHER_MAX - 1));
            }

            assertThat(checker.failures()).isEmpty();
        }
    }
}
