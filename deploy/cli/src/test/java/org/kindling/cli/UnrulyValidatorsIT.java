package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.lab.fault.FalseValidator.Vice;
import org.kindling.tracker.Patience;

/** Validators on separate machines, some of which violate the protocol or have a wrong clock. */
@Tag("processes")
@Tag("long")
final class UnrulyValidatorsIT {
    private static final List<Integer> HONEST = List.of(1, 2, 3, 4, 5);
    private static final Duration SLOT = Duration.ofMillis(500);
    private static final int BLOCKS_TO_PROOF_MAX = 3;
    private static final int BLOCKS_COUNTED = 40;
    private static final Pattern GUILTY = Pattern.compile("guilty-validator validator=\\w+ first=(\\d+)");
    private static final Pattern PENALISED = Pattern.compile("penalised-peer node=(\\w+)");

    @TempDir
    private Path directory;

    @Test
    void doubleVoterLosesItsStakeAndFaultyValidatorsDoNotStopTheNetwork() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                ValidatorCluster cluster =
                        ValidatorCluster.on(namespaces, 7, directory, "--slot", SLOT.toMillis() + "ms")) {
            cluster.makesNewBlocksFinal(1);
            Kindling doubleVoter = cluster.turnFalse(6, Vice.TWO_VOTES);
            Kindling inventor = cluster.turnFalse(7, Vice.INVENTED_STATES);

            Patience.until(
                    "the double voter has lost its stake",
                    () -> cluster.finality(1).path("validatorCount").asInt() == 6);
            Patience.until(
                    "an invented state was refused", () -> cluster.story().contains("fault=block-state-root"));
            for (int number : HONEST) {
                cluster.makesNewBlocksFinal(number);
            }

            assertThat(blocksToProof(cluster)).isBetween(1, BLOCKS_TO_PROOF_MAX);
            assertThat(cluster.story()).doesNotContain("conflict");
            List<String> penalised = PENALISED
                    .matcher(cluster.story())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            for (int number : HONEST) {
                String node =
                        cluster.api(number).read("/v1/status").path("node").asText();
                assertThat(penalised).noneMatch(node::startsWith);
            }
            String faults = doubleVoter.interrupt().err() + inventor.interrupt().err();
            assertThat(faults).contains("lie-height", "lie-vote", "lie-twin", "lie-withheld", "lie-state");
        }
    }

    @Test
    @Tag("interop")
    void validatorWithAWrongClockStopsVotingUntilTheClockIsRight() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(6);
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 6, directory, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(6);
            cluster.kill(6);

            cluster.beginAgainAhead(6, Duration.ofHours(1));
            Patience.until("its clock is off", () -> cluster.story().contains("clock-off"));
            cluster.makesNewBlocksFinal(1);
            Patience.until("it does not vote", () -> votedLately(cluster) < 1);
            cluster.kill(6);
            cluster.beginAgain(6);

            Patience.until("all validators vote", () -> votedLately(cluster) == 1);
            cluster.makesNewBlocksFinal(6);
            assertThat(cluster.story())
                    .doesNotContain("conflict", "guilty-validator", "penalised-peer", "signed-ahead");
        }
    }

    @Test
    @Tag("interop")
    void clockDifferencesOfHalfASlotLoseNoBlock() throws Exception {
        List<Double> slotsAhead = List.of(-0.5, -0.3, -0.1, 0.1, 0.3, 0.5);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(6);
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 6, directory, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(6);
            for (int number = 1; number <= 6; number++) {
                cluster.kill(number);
                cluster.beginAgainAhead(number, Duration.ofMillis(Math.round(1_000 * slotsAhead.get(number - 1))));
            }
            for (int number = 1; number <= 6; number++) {
                cluster.makesNewBlocksFinal(number);
            }
            long from = cluster.height(1);
            Patience.until("blocks continue", () -> cluster.height(1) >= from + BLOCKS_COUNTED);

            Duration passed = Duration.between(time(cluster, from), time(cluster, from + BLOCKS_COUNTED));
            assertThat(Math.round(passed.toMillis() / 1e3)).as("slots").isEqualTo(BLOCKS_COUNTED);
            Patience.until("all validators vote", () -> votedLately(cluster) == 1);
            Patience.until("all of them are final", () -> cluster.finalHeight(1) >= from + BLOCKS_COUNTED);
            String last = cluster.block(1, from + BLOCKS_COUNTED);
            for (int number = 2; number <= 6; number++) {
                cluster.makesNewBlocksFinal(number);
                assertThat(cluster.block(number, from + BLOCKS_COUNTED)).isEqualTo(last);
            }
            assertThat(cluster.story()).doesNotContain("conflict", "guilty-validator", "penalised-peer");
        }
    }

    /**
     * Four of five validators are killed. Three of them return with a chain for the slots they missed, made in an
     * instant.
     */
    @Test
    void backdatedChainRevertsNoFinalBlock() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(5);
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 5, directory, "--slot", "500ms")) {
            cluster.makesNewBlocksFinal(1);
            for (int number = 2; number <= 5; number++) {
                cluster.kill(number);
            }
            Instant death = Instant.now();
            long last = cluster.finalHeight(1);
            Patience.until("blocks continue", () -> cluster.height(1) >= last + BLOCKS_COUNTED);
            List<String> before = blocks(cluster, last, last + BLOCKS_COUNTED);
            assertThat(cluster.api(1).read("/v1/head").path("backing").asDouble())
                    .as("backing of the block")
                    .isLessThan(0.5);

            cluster.rewriteMissedSlots(List.of(2, 3, 4), death);
            for (int number = 2; number <= 4; number++) {
                cluster.join(number);
            }
            cluster.makesNewBlocksFinal(1);

            List<String> after = blocks(cluster, last, last + BLOCKS_COUNTED);
            assertThat(after).startsWith(before.get(0)).doesNotContain(before.get(BLOCKS_COUNTED));
            assertThat(cluster.story()).doesNotContain("guilty-validator", "conflict");
            after.retainAll(before);
            System.out.printf(
                    "taken back: %d of %d blocks above the last final one%n",
                    BLOCKS_COUNTED + 1 - after.size(), BLOCKS_COUNTED);
        }
    }

    private static List<String> blocks(ValidatorCluster cluster, long from, long to) throws IOException {
        List<String> ids = new ArrayList<>();
        for (long height = from; height <= to; height++) {
            ids.add(cluster.block(1, height));
        }
        return ids;
    }

    private static Instant time(ValidatorCluster cluster, long height) throws IOException {
        return Instant.parse(
                cluster.api(1).read("/v1/blocks/" + height).path("time").asText());
    }

    private static double votedLately(ValidatorCluster cluster) throws IOException {
        return cluster.finality(1).path("votedLately").asDouble();
    }

    /** Number of blocks from the slot of the double vote to the block that proves it. */
    private static int blocksToProof(ValidatorCluster cluster) throws IOException {
        MatchResult guilt =
                GUILTY.matcher(cluster.story()).results().findFirst().orElseThrow();
        Instant genesis = Instant.parse(
                cluster.api(1).read("/v1/network").path("genesisTime").asText());
        Instant slotOver = genesis.plus(SLOT.multipliedBy(Long.parseLong(guilt.group(1)) + 1));
        int blocks = 0;
        long height = cluster.height(1);
        JsonNode block = cluster.api(1).read("/v1/blocks/" + height);
        while (!block.has("guilty")) {
            height--;
            block = cluster.api(1).read("/v1/blocks/" + height);
        }
        while (!Instant.parse(block.path("time").asText()).isBefore(slotOver)) {
            blocks++;
            height--;
            block = cluster.api(1).read("/v1/blocks/" + height);
        }
        return blocks;
    }
}
