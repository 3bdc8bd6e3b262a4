package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.internal.Wait;

/**
 * Kills one of four validators (SIGKILL) at random moments under steady payments, and in every fourth round all four at
 * once. {@code -Dkindling.kills} sets the number of rounds of the long test, 100 by default.
 */
@Tag("processes")
final class KilledValidatorsIT {
    private static final int VALIDATORS = 4;
    private static final int ALL_EVERY = 4;
    private static final int CHECK_EVERY = 8;
    private static final int KILLS = Integer.getInteger("kindling.kills", 100);
    private static final int PAUSE_MILLIS_MAX = 2_000;

    @TempDir
    private Path directory;

    @Test
    void noAcknowledgedPaymentIsLost() throws Exception {
        killRepeatedly(4);
    }

    @Test
    @Tag("long")
    void noAcknowledgedPaymentIsLostInManyRounds() throws Exception {
        killRepeatedly(KILLS);
    }

    private void killRepeatedly(int rounds) throws Exception {
        SplittableRandom random = new SplittableRandom(rounds);
        List<Integer> all = IntStream.rangeClosed(1, VALIDATORS).boxed().toList();
        try (TestNetwork network =
                        Networks.validators(VALIDATORS, directory, "--slot 500ms --dev-accounts " + VALIDATORS);
                SteadyPayments payments = new SteadyPayments(network, VALIDATORS)) {
            for (int round = 1; round <= rounds; round++) {
                List<Integer> killed = round % ALL_EVERY == 0 ? all : List.of(1 + random.nextInt(VALIDATORS));
                Wait.pause(Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX)));
                killed.forEach(number -> network.peer(number).kill());
                Networks.spawnTogether(network, killed);
                if (round % CHECK_EVERY == 0 || round == rounds) {
                    network.agreeOnNewFinalBlock();
                    payments.areFinalAt(1 + random.nextInt(VALIDATORS));
                    System.out.println(round + " rounds, " + payments.count() + " payments");
                }
            }
            payments.areInTheLedgerOnce(1 + random.nextInt(VALIDATORS));
            assertThat(payments.count()).as("acknowledged payments").isPositive();
            assertThat(network.peer(1).finality().path("validatorCount").asInt())
                    .as("validators that were not slashed")
                    .isEqualTo(VALIDATORS);
        }
    }
}
