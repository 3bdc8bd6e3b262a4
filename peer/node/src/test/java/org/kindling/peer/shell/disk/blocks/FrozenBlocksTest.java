package org.kindling.peer.shell.disk.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Block;

final class FrozenBlocksTest {
    private static final int PAGES = 7;
    private static final int FROZEN = PAGES * FrozenPage.BLOCKS;
    private static final int BLOCKS = FROZEN + 10;

    @TempDir
    private Path directory;

    private final RecordedReports reports = new RecordedReports();
    private final List<Block> chain = TestBlocks.chain(BLOCKS, 0);

    @BeforeEach
    void write() throws IOException {
        try (BlockLog log = open()) {
            log.append(chain);
            for (int page = 0; page < PAGES; page++) {
                log.freeze(page(page, chain));
            }
            assertServesAll(log);
        }
    }

    @Test
    void aStartReadsOnlyTheBlocksThatAreNotFrozen() throws IOException {
        try (BlockLog log = open()) {
            assertThat(log.headers()).hasSize(10);
            assertServesAll(log);
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void withoutTheDirectoryTheWholeLogIsRead() throws IOException {
        deleteFrozen();

        try (BlockLog log = open()) {
            assertThat(log.headers()).hasSize(BLOCKS);
            assertThat(log.frozen().height()).isZero();
        }
    }

    @Test
    void lostIdsAreWrittenAgain() throws IOException {
        try (var found = Files.newDirectoryStream(directory.resolve("frozen"), "ids-*")) {
            for (Path file : found) {
                Files.delete(file);
            }
        }

        try (BlockLog log = open()) {
            assertServesAll(log);
        }
    }

    @Test
    void aHalfWrittenPageIsReadFromTheLogAgain() throws IOException {
        Path pages = directory.resolve("frozen/pages");
        try (RandomAccessFile file = new RandomAccessFile(pages.toFile(), "rw")) {
            file.seek(file.length() - 5_000);
            file.write(new byte[100]);
        }

        try (BlockLog log = open()) {
            assertThat(log.frozen().height()).isEqualTo(FROZEN - FrozenPage.BLOCKS);
            assertThat(log.headers()).hasSize(10 + FrozenPage.BLOCKS);
            assertServes(log, chain);
            log.freeze(page(PAGES - 1, chain));
            assertServesAll(log);
        }
    }

    @Test
    void aDamagedFrozenBlockIsReportedAndNotServedUntilItIsWrittenAgain() throws IOException {
        Block damaged = chain.get(300);
        try (BlockLog log = open()) {
            long offset = log.entry(damaged.id()).orElseThrow().place().offset();
            try (RandomAccessFile file =
                    new RandomAccessFile(directory.resolve("blocks.log").toFile(), "rw")) {
                file.seek(offset + 40);
                file.write(~file.read());
            }

            assertThat(log.block(damaged.id())).isEmpty();
            assertThat(log.block(chain.get(301).id())).contains(chain.get(301));
            assertThat(reports.lines())
                    .isNotEmpty()
                    .allMatch(line -> line.contains(damaged.id().shortHex()));
            assertThat(log.damaged()).containsExactly(damaged.id());
            log.append(List.of(damaged));
            assertThat(log.damaged()).isEmpty();
            assertServesAll(log);
        }
        try (BlockLog log = open()) {
            assertServesAll(log);
        }
    }

    @Test
    void damageBehindTheFrozenBlocksIsSkippedAndFilledAgain() throws IOException {
        Block damaged = chain.get(BLOCKS - 5);
        try (BlockLog log = open();
                RandomAccessFile file =
                        new RandomAccessFile(directory.resolve("blocks.log").toFile(), "rw")) {
            file.seek(log.entry(damaged.id()).orElseThrow().place().offset() + 40);
            int old = file.read();
            file.seek(file.getFilePointer() - 1);
            file.write(~old);
            log.append(TestBlocks.branch(chain.get(BLOCKS - 1).id(), BLOCKS + 1L, 1, 0, 0));
        }

        try (BlockLog log = open()) {
            assertThat(log.headers()).hasSize(5);
            assertThat(reports.lines()).anyMatch(line -> line.contains("damaged ranges are skipped"));
            log.append(List.of(damaged));
            assertServesAll(log);
        }
    }

    @Test
    void aPageOfAnotherBranchReplacesTheLaterPages() throws IOException {
        List<Block> other = new ArrayList<>(chain.subList(0, FrozenPage.BLOCKS + 100));
        other.addAll(TestBlocks.branch(other.get(other.size() - 1).id(), other.size() + 1L, FrozenPage.BLOCKS, 1, 0));
        try (BlockLog log = open()) {
            log.append(other);

            log.freeze(page(1, other));

            assertThat(log.frozen().height()).isEqualTo(2L * FrozenPage.BLOCKS);
            assertServes(log, other);
            assertThat(log.frozen().id(2L * FrozenPage.BLOCKS))
                    .contains(other.get(2 * FrozenPage.BLOCKS - 1).id());
            assertThat(log.frozen().find(chain.get(2 * FrozenPage.BLOCKS - 1).id()))
                    .isEmpty();
        }
    }

    private static FrozenPage page(int number, List<Block> blocks) {
        int first = number * FrozenPage.BLOCKS;
        List<FrozenPage.Entry> entries = new ArrayList<>();
        MountainRange history = MountainRange.EMPTY.append(TestBlocks.GENESIS);
        for (int i = 0; i < first + FrozenPage.BLOCKS; i++) {
            history = history.append(blocks.get(i).id());
            if (i >= first) {
                entries.add(new FrozenPage.Entry(blocks.get(i).id(), BigInteger.valueOf(i + 2)));
            }
        }
        return new FrozenPage(first + 1, entries, history, List.of());
    }

    private void assertServesAll(BlockLog log) {
        assertServes(log, chain);
        FrozenChain frozen = log.frozen();
        assertThat(frozen.height()).isEqualTo(FROZEN);
        for (int i = 0; i < FROZEN; i++) {
            Block block = chain.get(i);
            assertThat(frozen.id(i + 1)).contains(block.id());
            assertThat(frozen.at(i + 1).orElseThrow().header()).isEqualTo(block.header());
            assertThat(frozen.find(block.id()).orElseThrow().work()).isEqualTo(BigInteger.valueOf(i + 2));
        }
        assertThat(frozen.find(TestBlocks.GENESIS)).isEmpty();
        assertThat(frozen.history(FROZEN)).contains(page(PAGES - 1, chain).history());
    }

    private static void assertServes(BlockLog log, List<Block> blocks) {
        assertThat(blocks).allSatisfy(block -> assertThat(log.block(block.id())).contains(block));
    }

    private void deleteFrozen() throws IOException {
        try (var found = Files.newDirectoryStream(directory.resolve("frozen"))) {
            for (Path file : found) {
                Files.delete(file);
            }
        }
        Files.delete(directory.resolve("frozen"));
    }

    private BlockLog open() throws IOException {
        return BlockLog.open(
                directory.resolve("blocks.log"),
                TestBlocks.SPEC.id(),
                ChannelFile::open,
                reports,
                (file, frozen) -> {});
    }
}
