package org.kindling.peer.shell.disk.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.shell.disk.LongChain;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** The first start of a release with frozen blocks on a directory of an older one, killed at random moments. */
@Tag("processes")
final class FirstFreezingIT {
    private static final int BLOCKS = 30_000;
    private static final int ROUNDS = Boolean.getBoolean("kindling.long") ? 50 : 5;
    /** A start with this many blocks takes longer. */
    private static final int NANOS_MAX = 400_000_000;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aKilledFirstStartIsContinuedByTheNextOne() throws IOException, InterruptedException {
        BlockHeader tip = LongChain.write(directory, BLOCKS);
        RandomGenerator chance = new SplittableRandom(13);

        for (int round = 0; round < ROUNDS; round++) {
            removeFrozen();
            startAndKill(chance.nextInt(NANOS_MAX));
            startAndKill(chance.nextInt(NANOS_MAX));

            assertWhole(tip);
        }
    }

    private void removeFrozen() throws IOException {
        Path frozen = directory.resolve("frozen");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(frozen)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(frozen);
    }

    private void startAndKill(int nanos) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FirstFreezingProcess.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(out.readLine()).isEqualTo("opening");
            process.waitFor(nanos, TimeUnit.NANOSECONDS);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private void assertWhole(BlockHeader tip) throws IOException {
        RecordedReports reports = new RecordedReports();
        try (PeerFiles home = PeerFiles.open(directory, reports)) {
            NetworkSpec spec = home.networkSpec().orElseThrow();
            try (Store store = home.store(spec, Runnable::run)) {
                Chain chain = new Chain(spec, Limits.standard(), store.archive(), store.storedState());

                assertThat(chain.head().block()).isEqualTo(tip.id());
                assertThat(store.archive().frozen().height()).isGreaterThan(BLOCKS - 2_000L);
                for (long height = 1; height <= BLOCKS; height += FrozenPage.BLOCKS - 1) {
                    BlockHeader header = chain.headerAt(Height.of(height)).orElseThrow();
                    assertThat(store.archive().block(header.id()).orElseThrow().header())
                            .isEqualTo(header);
                }
            }
        }
        assertThat(reports.lines()).allMatch(line -> line.startsWith("made-again file=index"));
    }
}
