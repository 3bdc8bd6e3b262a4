package org.kindling.peer.shell.disk.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.shell.disk.LongChain;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;

/** Starts with a long chain whose snapshots are lost. */
final class LongReplayTest {
    private static final int BLOCKS = 12_000;

    @TempDir
    private Path directory;

    private BlockHeader tip;

    @BeforeEach
    void write() throws IOException {
        tip = LongChain.write(directory, BLOCKS);
        for (Path snapshot : snapshots()) {
            Files.delete(snapshot);
        }
    }

    @Test
    void theNewestStateIsComputedAndSavedAgain() throws IOException {
        PeerView.Head head = open();

        assertThat(head.block()).isEqualTo(tip.id());
        assertThat(head.stateRoot()).isEqualTo(tip.stateRoot());
        assertThat(snapshots()).hasSize(1);
    }

    @Test
    void aDamagedBlockEndsTheUsableChain() throws IOException {
        Path log = directory.resolve("blocks.log");
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            long middle = file.size() / 2;
            file.read(one, middle);
            one.put(0, (byte) ~one.get(0));
            file.write(one.rewind(), middle);
        }

        assertThat(open().height().value()).isBetween(BLOCKS / 2 - 100L, BLOCKS / 2 + 100L);
    }

    private PeerView.Head open() throws IOException {
        try (PeerFiles home = PeerFiles.open(directory, report -> {})) {
            NetworkSpec spec = home.networkSpec().orElseThrow();
            try (Store store = home.store(spec, Runnable::run)) {
                StoredState recovered = store.storedState();
                assertThat(recovered.snapshot()).isPresent();
                return new Chain(spec, Limits.standard(), store.archive(), recovered).head();
            }
        }
    }

    private List<Path> snapshots() throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("snapshots"))) {
            files.forEach(found::add);
        }
        return found;
    }
}
