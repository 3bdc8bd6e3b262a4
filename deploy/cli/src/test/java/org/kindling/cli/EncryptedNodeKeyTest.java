package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.identity.NodeId;

/** The node key of a peer with a passphrase, as users see it. */
final class EncryptedNodeKeyTest {
    @TempDir
    private Path directory;

    private Path data;
    private Path secret;
    private Optional<NodeId> node;

    @BeforeEach
    void startPeerOnce() throws IOException {
        data = directory.resolve("me");
        secret = Files.writeString(directory.resolve("secret"), "correct horse\n");
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.resolve("village").toString());
        try (PeerFiles peer = PeerFiles.open(data, report -> {})) {
            peer.nodeKey(new SecureRandom());
        }
        node = PeerFiles.nodeId(data);
    }

    @Test
    void theKeyIsEncryptedAndDecryptedByDataDirectoryOrFile() {
        CommandOutput encrypted = passphrase(data, "--new-passphrase-file", secret.toString());
        assertThat(encrypted.exitCode()).as(encrypted.err()).isZero();
        assertThat(encrypted.err()).contains("is encrypted. Without the passphrase the peer cannot start again");
        assertThat(PeerFiles.nodeId(data)).isEqualTo(node);

        CommandOutput removed =
                passphrase(data.resolve("node.key"), "--passphrase-file", secret.toString(), "--remove");
        assertThat(removed.err()).contains("is not encrypted any more");
        assertThat(PeerFiles.nodeId(data)).isEqualTo(node);
    }

    @Test
    void aPeerSaysWhatItNeedsToStart() throws Exception {
        passphrase(data, "--new-passphrase-file", secret.toString());
        Path wrong = Files.writeString(directory.resolve("wrong"), "battery staple");

        assertThat(peer().err()).contains("node.key' is encrypted; run the command on a terminal, or add");
        assertThat(peer("--passphrase-file", wrong.toString()).err())
                .contains("the passphrase of", "node.key' is wrong; the file is intact, try again");
        assertThat(PeerFiles.nodeId(data)).isEqualTo(node);
    }

    @Test
    void aMissingOrDamagedKeyIsNotChanged() throws Exception {
        Path key = data.resolve("node.key");
        Files.write(key, Arrays.copyOf(Files.readAllBytes(key), 30));

        assertThat(passphrase(data, "--new-passphrase-file", secret.toString()).err())
                .contains("node.key' is damaged; restore it from a backup");
        assertThat(key).hasSize(30);
        Files.delete(key);
        assertThat(passphrase(key, "--new-passphrase-file", secret.toString()).err())
                .contains("node.key' does not exist; a peer creates its key at its first start");
        assertThat(key).doesNotExist();
    }

    private static CommandOutput passphrase(Path key, String... more) {
        return by(new String[] {"wallet", "passphrase", key.toString()}, more);
    }

    private CommandOutput peer(String... more) {
        String network = directory.resolve("village").toString();
        return by(new String[] {"peer", "--data", data.toString(), "--network", network}, more);
    }

    private static CommandOutput by(String[] first, String... more) {
        String[] all = Arrays.copyOf(first, first.length + more.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return CommandOutput.by(all);
    }
}
