package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.tracker.Patience;

/** Validators as processes that are killed with {@code kill -9} and restarted. */
@Tag("processes")
final class ValidatorsIT {
    @TempDir
    private Path directoryPath;

    @Test
    void killedValidatorResumesWithoutDoubleVotes() throws Exception {
        try (ValidatorCluster cluster = ValidatorCluster.of(4, directoryPath, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.killTracker();

            cluster.kill(2);
            cluster.makesNewBlocksFinal(1);
            cluster.beginAgain(2);
            cluster.kill(3);
            cluster.makesNewBlocksFinal(1);
            cluster.makesNewBlocksFinal(2);

            assertThat(cluster.story()).doesNotContain("guilty-validator", "twin-validator");
        }
    }

    @Test
    void validatorWithoutStakeLearnsWhenItMayStop() throws Exception {
        try (ValidatorCluster cluster = ValidatorCluster.of(2, directoryPath, "--slot", "500ms")) {
            cluster.makesNewBlocksFinal(1);
            String directory = ValidatorCluster.home(1);

            Kindling.Said said = Kindling.run(
                    directoryPath,
                    "wallet",
                    "unstake",
                    "village/validator-1.wallet",
                    "all",
                    "--data",
                    directory,
                    "--wait",
                    "final");
            Kindling.Said status = Kindling.run(directoryPath, "status", "--data", directory);
            cluster.kill(1);

            assertThat(said.exitCode()).as(said.err()).isZero();
            assertThat(said.err()).contains("keep its peer online for about 4 s,", "its peer may stop");
            assertThat(status.out()).contains("validator has left", "its peer may stop");
            cluster.makesNewBlocksFinal(2);
        }
    }

    /** Long slots, because a copy that has no link within two slots cannot detect the original. */
    @Test
    void copyOfAKeyVotesOnlyAfterTakeOver() throws Exception {
        try (ValidatorCluster cluster = ValidatorCluster.of(1, directoryPath, "--slot", "3s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.copyKey(1, 2);

            cluster.join(2);
            Patience.until("the copy has heard the other", () -> cluster.story().contains("--take-over"));
            cluster.makesNewBlocksFinal(1);
            cluster.kill(1);
            cluster.kill(2);
            cluster.beginAgain(2, "--take-over");

            cluster.makesNewBlocksFinal(2);
        }
    }

    @Test
    void operatorsRecoverANetworkThatLostMostValidators() throws Exception {
        String lost = directoryPath.resolve("lost.json").toString();
        try (ValidatorCluster cluster =
                ValidatorCluster.of(5, directoryPath, "--slot", "500ms", "--when-stalled", "operators")) {
            cluster.makesNewBlocksFinal(1);
            assertThat(goOn(1, 1).err()).contains("the network is not stalled");
            for (int number = 3; number <= 5; number++) {
                cluster.kill(number);
            }
            cluster.isStalled(1);

            CommandOutput first = goOn(1, 1, "--save", lost);
            CommandOutput second = goOn(2, 2, lost, "--wait", "final");

            assertThat(first.err()).contains("without 3 validators, 60 % of the stake", "nothing was sent yet");
            assertThat(second.exitCode()).as(second.err()).isZero();
            cluster.makesNewBlocksFinal(1);
            assertThat(cluster.finality(2).path("validatorCount").asInt()).isEqualTo(2);
        }
    }

    /** Output for this operator when it signs at the peer of this validator. */
    private CommandOutput goOn(int operator, int validator, String... more) {
        List<String> line = new ArrayList<>(List.of(
                "network",
                "go-on",
                "--operator",
                StakeNetwork.operatorFile(directoryPath.resolve("village"), operator)
                        .toString(),
                "--data",
                directoryPath.resolve(ValidatorCluster.home(validator)).toString()));
        line.addAll(List.of(more));
        return CommandOutput.by(line.toArray(String[]::new));
    }

    @Test
    @Tag("long")
    void mostBlocksAreFinalWithinTwoSlots() throws Exception {
        double slotMillis = 2_000;
        try (ValidatorCluster cluster = ValidatorCluster.of(4, directoryPath, "--slot", "2s")) {
            cluster.makesNewBlocksFinal(4);
            Map<Long, Long> acceptedNanos = new HashMap<>();
            List<Double> slots = new ArrayList<>();
            cluster.api(4).listen(fact -> {
                long now = System.nanoTime();
                long height = fact.path("fields").path("height").asLong();
                if (fact.path("verb").asText().equals("accepted-block")) {
                    acceptedNanos.putIfAbsent(height, now);
                } else if (fact.path("verb").asText().equals("finalised")) {
                    acceptedNanos.entrySet().removeIf(block -> {
                        boolean isFinal = block.getKey() <= height;
                        return isFinal && slots.add((now - block.getValue()) / 1e6 / slotMillis);
                    });
                }
                return slots.size() >= 100;
            });

            slots.subList(100, slots.size()).clear();
            Collections.sort(slots);
            System.out.printf(
                    "slots until final: median %.2f, p95 %.2f, most %.2f%n",
                    slots.get(49), slots.get(94), slots.get(99));
            assertThat(slots.get(94)).isLessThanOrEqualTo(2);
        }
    }

    @Test
    @Tag("long")
    void blocksContinueWithoutFinalityWhileMostValidatorsAreAbsent() throws Exception {
        try (ValidatorCluster cluster = ValidatorCluster.of(10, directoryPath, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.killTracker();

            for (int number = 3; number <= 10; number++) {
                cluster.kill(number);
            }
            cluster.isStalled(1);
            long height = cluster.height(1);
            Patience.until("blocks continue", () -> cluster.height(1) >= height + 5);
            assertThat(cluster.api(1).read("/v1/head").path("status").asText()).isEqualTo("available");

            for (int number = 3; number <= 10; number++) {
                cluster.beginAgain(number);
            }
            cluster.makesNewBlocksFinal(1);
            cluster.makesNewBlocksFinal(10);
            assertThat(cluster.finality(1).path("state").asText()).isEqualTo("works");
            assertThat(cluster.story()).doesNotContain("guilty-validator", "twin-validator");
        }
    }

    @Test
    @Tag("long")
    void remainingValidatorsFinaliseBlocksAfterALeak() throws Exception {
        try (ValidatorCluster cluster =
                ValidatorCluster.of(5, directoryPath, "--slot", "500ms", "--when-stalled", "leak")) {
            cluster.makesNewBlocksFinal(1);
            for (int number = 2; number <= 5; number++) {
                cluster.kill(number);
            }

            cluster.isStalled(1);
            cluster.makesNewBlocksFinal(1);

            assertThat(cluster.finality(1).path("state").asText()).isEqualTo("works");
        }
    }
}
