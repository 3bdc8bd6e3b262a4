package org.kindling.peer.shell.disk.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;

/** A real process is killed with signal 9 at a random moment. */
@Tag("processes")
final class BlockLogKillIT {
    private static final int ROUNDS = Boolean.getBoolean("kindling.long") ? 100 : 10;

    @TempDir
    private Path directory;

    /**
     * Heights in rising order; one more block may have reached the disk when the process died before printing its
     * height.
     */
    private final List<Integer> promised = new ArrayList<>();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void syncedBlocksSurviveEveryKill() throws IOException, InterruptedException {
        RandomGenerator chance = new SplittableRandom(12);

        for (int round = 0; round < ROUNDS; round++) {
            int before = promised.size();
            runUntilKilled(2 + chance.nextInt(60), chance.nextInt(20_000_000));

            assertThat(promised).hasSizeGreaterThan(before);
            assertAllThere();
        }
    }

    /** Lets a process sync this many blocks, and perhaps some more for this long, then kills it. */
    private void runUntilKilled(int promises, int nanosMore) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AppendProcess.class.getName(),
                        directory.resolve("peer").toString())
                .redirectErrorStream(true)
                .start();
        StringBuilder said = new StringBuilder();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            int heard = 0;
            long killAt = 0;
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                said.append(line).append('\n');
                if (line.startsWith("promised ")) {
                    promised.add(Integer.parseInt(line.substring("promised ".length())));
                    heard++;
                }
                if (heard == promises && killAt == 0) {
                    killAt = System.nanoTime() + nanosMore;
                }
                if (killAt != 0 && System.nanoTime() >= killAt) {
                    process.toHandle().destroyForcibly();
                }
            }
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as(said.toString()).isEqualTo(128 + 9);
    }

    private void assertAllThere() throws IOException {
        RecordedReports reports = new RecordedReports();
        List<Transaction> promises =
                promised.stream().map(TestBlocks::transaction).toList();
        try (PeerFiles peer = PeerFiles.open(directory.resolve("peer"), reports);
                Store store = peer.store(TestBlocks.SPEC, Runnable::run)) {
            List<BlockHeader> headers = store.storedState().headers();
            assertThat(headers.size()).isGreaterThanOrEqualTo(promised.get(promised.size() - 1));
            Hash parent = TestBlocks.GENESIS;
            for (long height = 1; height <= headers.size(); height++) {
                Block expected = AppendProcess.block(parent, height);
                assertThat(store.archive().block(headers.get((int) height - 1).id()))
                        .contains(expected);
                parent = expected.id();
            }
            assertThat(store.storedState().ownTransactions()).containsSubsequence(promises);
            assertThat(store.storedState().recordSequence()).isGreaterThanOrEqualTo(promised.get(promised.size() - 1));
            assertThat(store.index().follow(parent, Integer.MAX_VALUE)).isTrue();
            assertThat(store.index().height().value()).isEqualTo(headers.size());
        }
        assertThat(reports.kinds()).contains(DiskReport.Kind.MADE_AGAIN);
    }
}
