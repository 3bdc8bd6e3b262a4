package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;

/** The node key of a peer with a passphrase. */
final class NodeKeyFileTest {
    private static final char[] PASSPHRASE = "correct horse".toCharArray();

    private final SecureRandom random = new SecureRandom();

    @TempDir
    private Path data;

    private NodeKeyFile file;
    private KeyPair key;
    private byte[] plain;

    @BeforeEach
    void startPeerOnce() throws IOException {
        file = NodeKeyFile.in(data);
        key = opened(Optional.empty());
        plain = Files.readAllBytes(file.path());
    }

    @Test
    void thePassphraseOpensTheKeyAndTheNodeIdNeedsNone() throws IOException {
        file.replace(key, Optional.of(PASSPHRASE), random);

        EncryptedSeed encrypted = file.encrypted().orElseThrow();
        assertThat(encrypted.open(PASSPHRASE).map(KeyPair::seed)).contains(key.seed());
        assertThat(encrypted.open("battery staple".toCharArray())).isEmpty();
        assertThat(PeerFiles.nodeId(data)).contains(NodeId.of(key.publicKey()));
        assertThat(opened(Optional.of(key)).seed()).isEqualTo(key.seed());
        assertThat(Files.getPosixFilePermissions(file.path())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void noFileKeepsTheKeyInClear() throws IOException {
        Files.write(data.resolve("node.key.old"), plain);

        file.replace(key, Optional.of(PASSPHRASE), random);

        try (var files = Files.list(data)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(any -> assertThat(
                                    Bytes.wrap(Files.readAllBytes(any)).hex())
                            .doesNotContain(key.seed().hex()));
        }
    }

    @Test
    void anEncryptedKeyIsNotUsedWithoutItsPassphrase() throws IOException {
        file.replace(key, Optional.of(PASSPHRASE), random);

        assertThatThrownBy(() -> opened(Optional.empty())).hasMessageContaining("node.key is encrypted; start");
        assertThatThrownBy(() -> opened(Optional.of(KeyPair.generate(random))))
                .hasMessageContaining("node.key is encrypted; start");
    }

    @Test
    void removingThePassphraseRestoresTheFileToTheByte() throws IOException {
        file.replace(key, Optional.of(PASSPHRASE), random);

        file.replace(key, Optional.empty(), random);

        assertThat(file.path()).hasBinaryContent(plain);
    }

    @Test
    void aDamagedFileIsNeverTakenForAWrongPassphraseOrReplaced() throws IOException {
        file.replace(key, Optional.of(PASSPHRASE), random);
        byte[] encrypted = Files.readAllBytes(file.path());

        for (int i = 0; i < encrypted.length; i++) {
            byte[] flipped = encrypted.clone();
            flipped[i] ^= 1;
            assertDamaged(flipped);
            assertDamaged(Arrays.copyOf(encrypted, i));
        }
    }

    private void assertDamaged(byte[] content) throws IOException {
        Files.write(file.path(), content);

        assertThat(file.encrypted()).isEmpty();
        assertThat(file.plain()).isEmpty();
        assertThatThrownBy(() -> opened(Optional.of(key))).hasMessageContaining("node.key is damaged; restore it");
        assertThat(file.path()).hasBinaryContent(content);
    }

    private KeyPair opened(Optional<KeyPair> unlocked) throws IOException {
        try (PeerFiles directory = PeerFiles.open(data, report -> {})) {
            return directory.nodeKey(random, unlocked);
        }
    }
}
