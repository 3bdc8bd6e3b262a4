package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.disk.store.PeerBackup;

/** Copies of the data directory of a peer that writes blocks all the time. */
final class PeerBackupIT {
    private static final int COPIES = 3;

    @TempDir
    private Path directory;

    @Test
    void aPeerStartsFromTheCopyOfARunningOne() throws Exception {
        Path data = directory.resolve("peer");
        try (PeerNetworkFixture network = PeerNetworkFixture.quick()) {
            PeerNode miner = network.start(network.options(data).mining());
            for (int i = 1; i <= COPIES; i++) {
                long blocks = 5L * i;
                until(miner, view -> view.head().height().value() >= blocks);
                PeerView.Head head = settle(miner.ask(PeerView::head));

                new PeerBackup(data).copyTo(directory.resolve("copy-" + i), List.of(), true, percent -> {});

                assertThat(Files.getPosixFilePermissions(directory.resolve("copy-" + i + "/node.key")))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                PeerNode restored = network.start(PeerOptions.in(directory.resolve("copy-" + i)));
                assertThat(restored.node()).isEqualTo(miner.node());
                until(restored, view -> view.isOnBestChain(head.block()));
                settle(restored.close());
            }
        }
    }

    @Test
    void nothingIsOverwrittenOrLeftHalfDone() throws Exception {
        Path none = Files.createDirectory(directory.resolve("none"));

        assertThatThrownBy(() -> new PeerBackup(none).copyTo(directory.resolve("copy"), List.of(), true, percent -> {}))
                .hasMessageContaining("is no data directory of a peer");
        assertThatThrownBy(() -> new PeerBackup(none).copyTo(none, List.of(), true, percent -> {}))
                .hasMessageContaining("none");
        assertThat(directory).isDirectoryNotContaining(path -> path.toString().contains("copy"));
    }
}
