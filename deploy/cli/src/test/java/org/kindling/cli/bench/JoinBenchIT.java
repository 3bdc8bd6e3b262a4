package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.bench.ledger.JoinBench;

/**
 * Joins from a snapshot over real links and files. {@code -Dkindling.join.blocks} and {@code accounts} set the size.
 */
@Tag("processes")
class JoinBenchIT {
    @Test
    void aNewcomerPaysBeforeItHasTheHistoryAndKeepsAllBlocks(@TempDir Path directory) throws Exception {
        int blocks = Integer.getInteger("kindling.join.blocks", 3_000);

        JoinBench.Result result = new JoinBench(
                        blocks, Integer.getInteger("kindling.join.accounts", 10_000), directory, System.out::println)
                .run();

        System.out.println(result);
        assertThat(result.snapshotHeight()).isEqualTo(blocks - 1);
        assertThat(result.heightAfterRestart()).isEqualTo(blocks);
    }
}
