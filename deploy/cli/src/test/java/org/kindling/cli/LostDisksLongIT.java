package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/**
 * Random validators of four lose their disks, or get them restored from random backups, one after the other, as real
 * processes. {@code -Dkindling.diskLosses=N} sets the number of cases. A failure keeps the logs.
 */
@Tag("long")
final class LostDisksLongIT {
    private static final int VALIDATORS = 4;
    private static final int CASES = Integer.getInteger("kindling.diskLosses", 100);
    private static final long SEED = 1;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void noKeyIsSlashedAndAllValidatorsVoteAgain() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        try (TestNetwork network = Networks.validators(VALIDATORS, directory, "--slot 500ms")) {
            network.peer(1).awaitNewFinalBlock();
            for (int number = 1; number <= VALIDATORS; number++) {
                network.peer(number).copyDisk();
            }
            for (int i = 1; i <= CASES; i++) {
                int number = 1 + random.nextInt(VALIDATORS);
                int other = 1 + number % VALIDATORS;
                boolean isRestored = random.nextBoolean();
                String what = "case " + i + ", validator " + number + (isRestored ? " restored" : " on a new disk");
                network.peer(number).kill();
                if (random.nextBoolean()) {
                    network.peer(other).awaitNewFinalBlock();
                }
                if (isRestored) {
                    network.peer(number).restoreDisk();
                } else {
                    network.peer(number).loseDisk();
                }

                network.peer(number).spawnAsNew();

                Patience.until(what + ": it may vote", () -> mayVote(network, number));
                network.peer(other).awaitNewFinalBlock();
                Patience.until(
                        what + ": all vote again",
                        () -> doAllVote(network.peer(other).finality()));
                assertThat(network.peer(other).finality().path("state").asText())
                        .as(what)
                        .isEqualTo("works");
                assertThat(network.story()).as(what).doesNotContain("guilty-validator", "finality-conflict");
                System.out.println(what);
                if (random.nextBoolean()) {
                    network.peer(number).copyDisk();
                }
            }
        }
    }

    private static boolean mayVote(TestNetwork network, int number) throws IOException {
        return network.peer(number).status().path("validator").path("votes").asBoolean();
    }

    private static boolean doAllVote(JsonNode finality) {
        return finality.path("validatorCount").asInt() == VALIDATORS
                && finality.path("votedLately").asDouble() == 1;
    }
}
