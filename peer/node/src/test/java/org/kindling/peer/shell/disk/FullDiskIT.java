package org.kindling.peer.shell.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.index.DiskIndex;
import org.kindling.peer.shell.disk.log.ChannelFile;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;

/** A disk that is really full: a tmpfs of 8 MiB, which only root may mount. */
@Tag("interop")
final class FullDiskIT {
    @TempDir
    private Path mount;

    private final RecordedReports reports = new RecordedReports();
    private final List<Block> kept = new ArrayList<>();

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        run("mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", mount.toString());
    }

    /** MapDB keeps a file open that it could not enlarge, until the garbage collector finds it. */
    @AfterEach
    void unmount() throws IOException, InterruptedException {
        run("umount", "--lazy", mount.toString());
    }

    @Test
    void aFullDiskLosesNothingSyncedServesReadsAndRecoversOnceThereIsRoom() throws IOException {
        Path ballast = mount.resolve("ballast");
        Files.write(ballast, new byte[4 << 20]);
        try (PeerFiles directory = PeerFiles.open(mount.resolve("peer"), reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            fill(store);
            int before = kept.size();
            assertServed(store);

            Files.delete(ballast);
            fill(store);

            assertThat(kept.size()).isGreaterThan(before);
            assertServed(store);
        }

        try (PeerFiles directory = PeerFiles.open(mount.resolve("peer"), reports);
                Store store = directory.store(TestBlocks.SPEC, Runnable::run)) {
            assertThat(store.storedState().headers())
                    .isEqualTo(kept.stream().map(Block::header).toList());
            assertServed(store);
        }
    }

    @Test
    void theIndexRecoversOnceThereIsRoom() throws IOException {
        List<Block> chain = TestBlocks.chain(8, 3);
        Hash tip = chain.get(7).id();
        Path ballast = mount.resolve("ballast");
        Instant[] now = {Instant.parse("2026-01-01T00:00:00Z")};
        try (BlockLog blocks = BlockLog.open(
                mount.resolve("blocks.log"), TestBlocks.SPEC.id(), ChannelFile::open, reports, (file, frozen) -> {})) {
            blocks.append(chain);
            fill(ballast);
            try (Index index = new DiskIndex(
                    mount.resolve("index"),
                    blocks,
                    TestBlocks.SPEC,
                    reports,
                    new DiskIndex.Environment(() -> now[0], Runnable::run))) {
                for (int i = 0; i < 5; i++) {
                    assertThat(index.follow(tip, 100)).isFalse();
                }
                assertThat(index.progress().phase()).isEqualTo(IndexProgress.Phase.FAILED);
                assertThat(index.progress().cause()).contains("No space left on device");

                Files.delete(ballast);
                now[0] = index.progress().nextTry();

                assertThat(index.follow(tip, 100)).isTrue();
                assertThat(index.transaction(chain.get(0).transactions().get(0).id()))
                        .isPresent();
            }
        }
    }

    private static void fill(Path ballast) throws IOException {
        try (OutputStream out = Files.newOutputStream(ballast)) {
            byte[] page = new byte[4_096];
            while (true) {
                out.write(page);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left on device");
        }
    }

    private void fill(Store store) {
        try {
            while (true) {
                Hash parent = kept.isEmpty()
                        ? TestBlocks.GENESIS
                        : kept.get(kept.size() - 1).id();
                int height = kept.size() + 1;
                Block next = TestBlocks.block(
                        parent,
                        height,
                        0,
                        List.of(TestBlocks.transaction(
                                height, new Payload.Inscription(Bytes.wrap(new byte[Payload.Inscription.BYTES_MAX])))));
                store.persist(List.of(new StoredEntry.CheckedBlock(next)));
                kept.add(next);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left on device");
            assertThat(store.faultOf(full)).isEqualTo(StorageFault.DISK_FULL);
        }
    }

    private void assertServed(Store store) {
        for (Block block : kept) {
            assertThat(store.archive().block(block.id())).contains(block);
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }
}
