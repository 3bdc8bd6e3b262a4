package org.kindling.cli.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link Checker} with peers and programs as processes, JavaScript included. It goes on with further seeds for
 * {@code kindling.once.minutes}. Needs {@code npm install} in shared-protocol/web.
 */
@Tag("processes")
final class KilledPayersIT {
    /** Between the rounds of a long run, which then takes about half a core. */
    private static final int REST_MILLIS = 30_000;

    @TempDir
    private Path directory;

    @Test
    void theLedgerAgreesWithWhatEachCallerWasTold() throws Exception {
        try (Cluster cluster = new Cluster(directory, /* hasProcesses= */ true)) {
            cluster.start();
            Checker checker = new Checker(cluster, KilledPayersIT.class);
            Checker.Seeds seeds = Checker.Seeds.chosen("1");
            Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("kindling.once.minutes", 0)));

            for (long seed = seeds.first();
                    seed <= seeds.last() || Instant.now().isBefore(end);
                    seed++) {
                if (seed >= seeds.last() && !Instant.now().isBefore(end)) {
                    cluster.beginLastRound();
                }
                checker.round(seed, seed);
                if (Instant.now().isBefore(end)) {
                    Cluster.pause(REST_MILLIS);
                }
            }

            assertThat(checker.failures()).isEmpty();
        }
    }
}
