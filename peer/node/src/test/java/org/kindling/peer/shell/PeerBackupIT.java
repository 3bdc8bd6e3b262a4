package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.disk.store.PeerBackup;

/** Copies of the data directory of a peer that writes blocks all the time. */
final class PeerBackupIT {
    private static final int COPIES = 3;

    @TempDir
    private Path folder;

    @Test
    void aPeerStartsFromTheCopyOfARunningOne() throws Exception {
        Path data = folder.resolve("peer");
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode miner = network.start(network.options(data).mining());
            for (int i = 1; i <= COPIES; i++) {
                long blocks = 5L * i;
                until(miner, view -> view.head().height().value() >= blocks);
                PeerView.Head head = settle(miner.ask(PeerView::head));

                new PeerBackup(data).copyTo(folder.resolve("copy-" + i), percent -> {});

                assertThat(Files.getPosixFilePermissions(folder.resolve("copy-" + i + "/node.key")))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                PeerNode restored = network.start(PeerOptions.in(folder.resolve("copy-" + i)));
                assertThat(restored.node()).isEqualTo(miner.node());
                until(restored, view -> view.isOnBestChain(head.block()));
                settle(restored.close());
            }
        }
    }

    @Test
    void nothingIsOverwrittenOrLeftHalfDone() throws Exception {
        Path none = Files.createDirectory(folder.resolve("none"));

        assertThatThrownBy(() -> new PeerBackup(none).copyTo(folder.resolve("copy"), percent -> {}))
                .hasMessageContaining("is no data directory of a peer");
        assertThatThrownBy(() -> new PeerBackup(none).copyTo(none, percent -> {}))
                .hasMessageContaining("none");
        assertThat(folder).isDirectoryNotContaining(path -> path.toString().contains("copy"));
    }
}
