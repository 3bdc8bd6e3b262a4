package org.kindling.peer.shell.disk.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Slot;

/** The small file beside a snapshot is read as the block of that snapshot, or not at all. */
class FetchedFilesFuzzTest {
    private static final BlockHeader HEADER =
            Genesis.of(TestBlocks.SPEC).block().header();

    @TempDir
    private Path directory;

    private FetchedFiles files() {
        return new FetchedFiles(directory, TestBlocks.SPEC.id(), report -> {});
    }

    private SmallFile block() {
        return new SmallFile(directory.resolve("base.block"), report -> {});
    }

    @BeforeEach
    void write() {
        files().write(new FetchedSnapshot(
                HEADER,
                Slot.of(7),
                BigInteger.TEN,
                StateReplay.atGenesis(TestBlocks.SPEC).snapshot()));
    }

    @FuzzTest(maxDuration = "60s")
    void content(byte[] bytes) throws IOException {
        block().write(bytes);

        files().read().ifPresent(base -> assertThat(base.header().id()).isEqualTo(HEADER.id()));
    }

    @Test
    void whatIsWrittenIsReadAndChangedBytesNeverFailTheStart() throws IOException {
        FetchedSnapshot read = files().read().orElseThrow();
        assertThat(read).isEqualTo(new FetchedSnapshot(HEADER, Slot.of(7), BigInteger.TEN, read.snapshot()));

        byte[] whole = block().read().orElseThrow();
        Random random = new Random(1);
        for (int run = 0; run < 60; run++) {
            byte[] changed = Arrays.copyOf(whole, run % 2 == 0 ? whole.length : run);
            changed[random.nextInt(changed.length)] ^= (byte) random.nextInt();
            content(changed);
        }
    }
}
