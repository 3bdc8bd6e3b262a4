package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.files.NodeKeyFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;

/** The node key of a peer with a passphrase. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeKeyFileTest {
    private static final char[] PASSPHRASE = "correct horse".toCharArray();

    private final SecureRandom random = new SecureRandom();

    private Path data;

    private NodeKeyFile file;
    private KeyPair key;
    private byte[] plain;
    private byte[] locked;
    private Set<PosixFilePermission> permissions;
    private List<String> leftOnDisk;

    /** Once for all tests, because a passphrase is made to be slow. */
    @BeforeAll
    void encryptTheKeyOfAPeer(@TempDir Path directory) throws IOException {
        data = directory;
        file = NodeKeyFile.in(data);
        key = opened(Optional.empty());
        plain = Files.readAllBytes(file.path());
        Files.write(data.resolve("node.key.old"), plain);
        file.replace(key, Optional.of(PASSPHRASE), random);
        locked = Files.readAllBytes(file.path());
        leftOnDisk = new ArrayList<>();
        try (var files = Files.list(data)) {
            for (Path any : files.filter(Files::isRegularFile).toList()) {
                leftOnDisk.add(Bytes.wrap(Files.readAllBytes(any)).hex());
            }
        }
        permissions = Files.getPosixFilePermissions(file.path());
    }

    @BeforeEach
    void restore() throws IOException {
        Files.write(file.path(), locked);
    }

    @Test
    void thePassphraseOpensTheKeyAndTheNodeIdNeedsNone() throws IOException {
        EncryptedSeed encrypted = file.encrypted().orElseThrow();
        assertThat(encrypted.open(PASSPHRASE).map(KeyPair::seed)).contains(key.seed());
        assertThat(encrypted.open("battery staple".toCharArray())).isEmpty();
        assertThat(PeerFiles.nodeId(data)).contains(NodeId.of(key.publicKey()));
        assertThat(opened(Optional.of(key)).seed()).isEqualTo(key.seed());
        assertThat(permissions).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void noFileKeepsTheKeyInClear() {
        assertThat(leftOnDisk)
                .isNotEmpty()
                .noneMatch(hex -> hex.contains(key.seed().hex()));
    }

    @Test
    void anEncryptedKeyIsNotUsedWithoutItsPassphrase() throws IOException {
        assertThatThrownBy(() -> opened(Optional.empty())).hasMessageContaining("node.key is encrypted; start");
        assertThatThrownBy(() -> opened(Optional.of(KeyPair.generate(random))))
                .hasMessageContaining("node.key is encrypted; start");
    }

    @Test
    void removingThePassphraseRestoresTheFileToTheByte() throws IOException {
        file.replace(key, Optional.empty(), random);

        assertThat(file.path()).hasBinaryContent(plain);
    }

    @Test
    void aDamagedFileIsNeverTakenForAWrongPassphraseOrReplaced() throws IOException {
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
