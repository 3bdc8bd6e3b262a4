package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/**
 * Random validators of four lose their disks, or get them restored from random backups, one after the other, as real
 * processes. {@code -Dkindling.diskLosses=N} sets the number of cases.
 */
@Tag("long")
final class LostDisksLongIT {
    private static final int VALIDATORS = 4;
    private static final int CASES = Integer.getInteger("kindling.diskLosses", 100);
    private static final long SEED = 1;

    @TempDir
    private Path directory;

    @Test
    void noKeyIsSlashedAndAllValidatorsVoteAgain() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        try (ValidatorCluster cluster = ValidatorCluster.of(VALIDATORS, directory, "--slot", "500ms")) {
            cluster.makesNewBlocksFinal(1);
            for (int number = 1; number <= VALIDATORS; number++) {
                cluster.backUp(number);
            }
            for (int i = 1; i <= CASES; i++) {
                int number = 1 + random.nextInt(VALIDATORS);
                int other = 1 + number % VALIDATORS;
                boolean isRestored = random.nextBoolean();
                String what = "case " + i + ", validator " + number + (isRestored ? " restored" : " on a new disk");
                cluster.kill(number);
                if (random.nextBoolean()) {
                    cluster.makesNewBlocksFinal(other);
                }
                if (isRestored) {
                    cluster.restore(number);
                } else {
                    cluster.loseDisk(number);
                }

                cluster.beginAgain(number, cluster.firstOptions());

                Patience.until(what + ": it may vote", () -> mayVote(cluster, number));
                cluster.makesNewBlocksFinal(other);
                Patience.until(what + ": all vote again", () -> doAllVote(cluster.finality(other)));
                assertThat(cluster.finality(other).path("state").asText())
                        .as(what)
                        .isEqualTo("works");
                assertThat(cluster.story()).as(what).doesNotContain("guilty-validator", "finality-conflict");
                System.out.println(what);
                if (random.nextBoolean()) {
                    cluster.backUp(number);
                }
            }
        }
    }

    private static boolean mayVote(ValidatorCluster cluster, int number) throws IOException {
        return cluster.read(number, "/v1/status")
                .path("validator")
                .path("votes")
                .asBoolean();
    }

    private static boolean doAllVote(JsonNode finality) {
        return finality.path("validatorCount").asInt() == VALIDATORS
                && finality.path("votedLately").asDouble() == 1;
    }
}
