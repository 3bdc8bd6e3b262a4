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
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 4, directory, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.makesNewBlocksFinal(4);
            namespaces.split(left, right);
            cluster.isStalled(1);
            cluster.isStalled(4);
            long before = cluster.finalHeight(1);
            long height = cluster.height(4);
            Patience.until("blocks continue", () -> cluster.height(4) >= height + 5);
            assertThat(cluster.finalHeight(4)).isEqualTo(before);

            namespaces.join(left, right);
            for (int number = 1; number <= 4; number++) {
                cluster.makesNewBlocksFinal(number);
            }

            assertThat(cluster.story()).doesNotContain("conflict", "guilty-validator");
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
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 4, directory, "--slot", "1s")) {
            introduceCopy(cluster, 1, 5);
            namespaces.split(left, right);
            cluster.beginAgain(5, "--take-over");
            cluster.makesNewBlocksFinal(3);
            long height = cluster.finalHeight(3);
            String block = cluster.block(3, height);

            namespaces.join(left, right);
            Patience.until(
                    "its stake is removed",
                    () -> cluster.finality(2).path("validatorCount").asInt() == 3);
            cluster.makesNewBlocksFinal(2);

            assertThat(cluster.block(2, height)).isEqualTo(block);
            assertThat(cluster.story()).contains("guilty-validator").doesNotContain("conflict");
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
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 4, directory, "--slot", "1s")) {
            introduceCopy(cluster, 2, 5);
            introduceCopy(cluster, 3, 6);
            namespaces.split(left, right);
            cluster.beginAgain(5, "--take-over");
            cluster.beginAgain(6, "--take-over");

            assertBothPartitionsFinaliseConflictingBlocks(cluster, () -> namespaces.join(left, right));

            assertThat(cluster.story()).contains("guilty-validator");
        }
    }

    @Test
    void partitionsThatLeakedWeightReportTheFinalityConflict() throws Exception {
        List<Integer> left = List.of(0, 1);
        List<Integer> right = List.of(2, 3);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(4);
                ValidatorCluster cluster =
                        ValidatorCluster.on(namespaces, 4, directory, "--slot", "500ms", "--when-stalled", "leak")) {
            cluster.makesNewBlocksFinal(1);
            namespaces.split(left, right);

            assertBothPartitionsFinaliseConflictingBlocks(cluster, () -> namespaces.join(left, right));

            assertThat(cluster.story()).doesNotContain("guilty-validator");
        }
    }

    /** Reconnects the partitions. */
    @FunctionalInterface
    private interface Reconnection {
        void run() throws Exception;
    }

    private static void assertBothPartitionsFinaliseConflictingBlocks(ValidatorCluster cluster, Reconnection reunion)
            throws Exception {
        cluster.makesNewBlocksFinal(1);
        cluster.makesNewBlocksFinal(4);
        long height = Math.min(cluster.finalHeight(1), cluster.finalHeight(4));
        String left = cluster.block(1, height);
        String right = cluster.block(4, height);
        assertThat(left).isNotEqualTo(right);

        reunion.run();
        for (int number : List.of(1, 4)) {
            Patience.until(
                    "validator " + number + " notices the conflict",
                    () -> cluster.finality(number).path("state").asText().equals("conflict"));
        }

        assertThat(cluster.block(1, height)).isEqualTo(left);
        assertThat(cluster.block(4, height)).isEqualTo(right);
    }

    /** Of seven validators two are lost and one is isolated; the four others return with a heavier branch. */
    @Test
    void heavierBranchReplacesOnlyBlocksWithLittleBacking() throws Exception {
        List<Integer> left = List.of(0);
        List<Integer> right = List.of(1, 2, 3, 4);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                ValidatorCluster cluster = ValidatorCluster.on(namespaces, 7, directory, "--slot", "1s")) {
            cluster.makesNewBlocksFinal(1);
            cluster.kill(6);
            cluster.kill(7);
            namespaces.split(left, right);
            cluster.isStalled(1);
            long last = cluster.finalHeight(1);
            Patience.until("blocks continue", () -> cluster.height(1) >= last + 10);
            String blockBefore = cluster.block(1, last);
            String lost = cluster.block(1, last + 5);
            assertThat(cluster.api(1).read("/v1/head").path("backing").asDouble())
                    .as("backing of the block")
                    .isLessThan(0.5);

            namespaces.join(left, right);
            cluster.makesNewBlocksFinal(1);

            assertThat(cluster.block(1, last)).isEqualTo(blockBefore);
            assertThat(cluster.block(1, last + 5)).isNotEqualTo(lost);
            assertThat(cluster.story()).doesNotContain("guilty-validator", "conflict");
        }
    }

    /** Three of four miners are disconnected and return with more work than the fourth. */
    @Test
    void branchWithMostWorkDoesNotRevertFinalBlocks() throws Exception {
        List<Integer> left = List.of(0, 1, 2, 3);
        List<Integer> right = List.of(4, 5, 6);
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(7);
                ValidatorCluster cluster =
                        ValidatorCluster.on(namespaces, 4, directory, "--consensus", "pow", "--interval", "1")) {
            cluster.kill(1);
            cluster.beginAgain(1, "--mine");
            for (int number = 5; number <= 7; number++) {
                cluster.joinToMine(number);
            }
            cluster.makesNewBlocksFinal(5);
            namespaces.split(left, right);
            long begin = cluster.height(5);
            cluster.makesNewBlocksFinal(1);
            long last = cluster.finalHeight(1);
            String blockBefore = cluster.block(1, last);
            Patience.until(
                    "they are ahead",
                    () -> cluster.height(5) > begin + 10 && cluster.height(5) > cluster.height(1) + 5);
            assertThat(cluster.block(5, last)).isNotEqualTo(blockBefore);

            namespaces.join(left, right);
            cluster.makesNewBlocksFinal(5);

            assertThat(cluster.block(1, last)).isEqualTo(blockBefore);
            assertThat(cluster.block(5, last)).isEqualTo(blockBefore);
            assertThat(cluster.story()).doesNotContain("conflict");
        }
    }

    /** Lets a copy of this validator's key discover the other peers; it stops before it could vote. */
    private static void introduceCopy(ValidatorCluster cluster, int of, int copy) throws Exception {
        cluster.copyKey(of, copy);
        cluster.join(copy);
        cluster.makesNewBlocksFinal(copy);
        cluster.kill(copy);
    }
}
