package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Validators on separate machines whose network cables are unplugged and plugged in again. */
@Tag("processes")
@Tag("long")
final class CutNetworkIT {
    @TempDir
    private Path directory;

    @Test
    void equalPartitionsFinaliseNothingAndMerge() throws Exception {
        List<Integer> left = List.of(0, 1);
        List<Integer> right = List.of(2, 3);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(4);
                TestNetwork network = Networks.validators(namespaces, 4, directory, "--slot 1s")) {
            network.peer(1).awaitNewFinalBlock();
            network.peer(4).awaitNewFinalBlock();
            namespaces.split(left, right);
            network.peer(1).awaitStall();
            network.peer(4).awaitStall();
            long before = network.peer(1).finalHeight();
            long height = network.peer(4).height();
            Patience.until("blocks continue", () -> network.peer(4).height() >= height + 5);
            assertThat(network.peer(4).finalHeight()).isEqualTo(before);

            namespaces.join(left, right);
            for (int number = 1; number <= 4; number++) {
                network.peer(number).awaitNewFinalBlock();
            }

            assertThat(network.story()).doesNotContain("conflict", "guilty-validator");
        }
    }

    /**
     * Validators 2 to 4 and a copy of validator 1 finalise blocks in one partition; validator 1 votes against them in
     * the other.
     */
    @Test
    void doubleVoterInAPartitionLosesItsStakeWithoutAFinalityConflict() throws Exception {
        List<Integer> left = List.of(0, 1);
        List<Integer> right = List.of(2, 3, 4);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(5);
                TestNetwork network = Networks.validators(namespaces, 4, directory, "--slot 1s")) {
            introduceCopy(network, 1, 5);
            namespaces.split(left, right);
            network.peer(5).spawn("--take-over");
            network.peer(3).awaitNewFinalBlock();
            long height = network.peer(3).finalHeight();
            String block = network.peer(3).block(height);

            namespaces.join(left, right);
            Patience.until(
                    "its stake is removed",
                    () -> network.peer(2).finality().path("validatorCount").asInt() == 3);
            network.peer(2).awaitNewFinalBlock();

            assertThat(network.peer(2).block(height)).isEqualTo(block);
            assertThat(network.story()).contains("guilty-validator").doesNotContain("conflict");
        }
    }

    /**
     * Half of the stake votes in both partitions, so both finalise blocks. No rule can prevent this, but every peer
     * must report it.
     */
    @Test
    void finalityConflictByHalfOfTheStakeIsReportedWithTheGuiltyValidators() throws Exception {
        List<Integer> left = List.of(0, 1, 2);
        List<Integer> right = List.of(3, 4, 5);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(6);
                TestNetwork network = Networks.validators(namespaces, 4, directory, "--slot 1s")) {
            introduceCopy(network, 2, 5);
            introduceCopy(network, 3, 6);
            namespaces.split(left, right);
            network.peer(5).spawn("--take-over");
            network.peer(6).spawn("--take-over");

            assertBothPartitionsFinaliseConflictingBlocks(network, () -> namespaces.join(left, right));

            assertThat(network.story()).contains("guilty-validator");
        }
    }

    @Test
    void partitionsThatLeakedWeightReportTheFinalityConflict() throws Exception {
        List<Integer> left = List.of(0, 1);
        List<Integer> right = List.of(2, 3);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(4);
                TestNetwork network =
                        Networks.validators(namespaces, 4, directory, "--slot 500ms --when-stalled leak")) {
            network.peer(1).awaitNewFinalBlock();
            namespaces.split(left, right);

            assertBothPartitionsFinaliseConflictingBlocks(network, () -> namespaces.join(left, right));

            assertThat(network.story()).doesNotContain("guilty-validator");
        }
    }

    /** Reconnects the partitions. */
    @FunctionalInterface
    private interface Reconnection {
        void run() throws Exception;
    }

    private static void assertBothPartitionsFinaliseConflictingBlocks(TestNetwork network, Reconnection reunion)
            throws Exception {
        network.peer(1).awaitNewFinalBlock();
        network.peer(4).awaitNewFinalBlock();
        long height = Math.min(network.peer(1).finalHeight(), network.peer(4).finalHeight());
        String left = network.peer(1).block(height);
        String right = network.peer(4).block(height);
        assertThat(left).isNotEqualTo(right);

        reunion.run();
        for (int number : List.of(1, 4)) {
            Patience.until(
                    "validator " + number + " notices the conflict",
                    () -> network.peer(number).finality().path("state").asText().equals("conflict"));
        }

        assertThat(network.peer(1).block(height)).isEqualTo(left);
        assertThat(network.peer(4).block(height)).isEqualTo(right);
    }

    /** Of seven validators two are lost and one is isolated; the four others return with a heavier branch. */
    @Test
    void heavierBranchReplacesOnlyBlocksWithLittleBacking() throws Exception {
        List<Integer> left = List.of(0);
        List<Integer> right = List.of(1, 2, 3, 4);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                TestNetwork network = Networks.validators(namespaces, 7, directory, "--slot 1s")) {
            network.peer(1).awaitNewFinalBlock();
            network.peer(6).kill();
            network.peer(7).kill();
            namespaces.split(left, right);
            network.peer(1).awaitStall();
            long last = network.peer(1).finalHeight();
            Patience.until("blocks continue", () -> network.peer(1).height() >= last + 10);
            String blockBefore = network.peer(1).block(last);
            String lost = network.peer(1).block(last + 5);
            assertThat(network.peer(1).read("/v1/head").path("backing").asDouble())
                    .as("backing of the block")
                    .isLessThan(0.5);

            namespaces.join(left, right);
            network.peer(1).awaitNewFinalBlock();

            assertThat(network.peer(1).block(last)).isEqualTo(blockBefore);
            assertThat(network.peer(1).block(last + 5)).isNotEqualTo(lost);
            assertThat(network.story()).doesNotContain("guilty-validator", "conflict");
        }
    }

    /** Three of four miners are disconnected and return with more work than the fourth. */
    @Test
    void branchWithMostWorkDoesNotRevertFinalBlocks() throws Exception {
        List<Integer> left = List.of(0, 1, 2, 3);
        List<Integer> right = List.of(4, 5, 6);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                TestNetwork network = Networks.validators(namespaces, 4, directory, "--consensus pow --interval 1")) {
            network.peer(1).kill();
            network.peer(1).spawn("--mine");
            for (int number = 5; number <= 7; number++) {
                network.peer(number).spawnAsNew("--mine");
            }
            network.peer(5).awaitNewFinalBlock();
            namespaces.split(left, right);
            long begin = network.peer(5).height();
            network.peer(1).awaitNewFinalBlock();
            long last = network.peer(1).finalHeight();
            String blockBefore = network.peer(1).block(last);
            Patience.until(
                    "they are ahead",
                    () -> network.peer(5).height() > begin + 10
                            && network.peer(5).height() > network.peer(1).height() + 5);
            assertThat(network.peer(5).block(last)).isNotEqualTo(blockBefore);

            namespaces.join(left, right);
            network.peer(5).awaitNewFinalBlock();

            assertThat(network.peer(1).block(last)).isEqualTo(blockBefore);
            assertThat(network.peer(5).block(last)).isEqualTo(blockBefore);
            assertThat(network.story()).doesNotContain("conflict");
        }
    }

    /** Lets a copy of this validator's key discover the other peers; it stops before it could vote. */
    private static void introduceCopy(TestNetwork network, int of, int copy) throws Exception {
        network.shell("cp -a " + network.validator(of) + " " + network.validator(copy));
        network.peer(copy).spawnAsNew();
        network.peer(copy).awaitNewFinalBlock();
        network.peer(copy).kill();
    }
}
