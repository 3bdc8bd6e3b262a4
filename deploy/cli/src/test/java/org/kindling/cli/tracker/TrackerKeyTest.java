package org.kindling.cli.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.CommandFailed;
import org.kindling.protocol.crypto.KeyPair;

class TrackerKeyTest {
    @TempDir
    private Path directory;

    @Test
    void keyIsStoredForItsOwnerOnly() throws Exception {
        KeyPair first = KeyPair.generate(new SecureRandom());
        TrackerKey.in(directory, first);

        KeyPair second = TrackerKey.in(directory, KeyPair.generate(new SecureRandom()));

        assertThat(second.publicKey()).isEqualTo(first.publicKey());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("tracker.key"))))
                .isEqualTo("rw-------");
    }

    @Test
    void keyReadableByOthersIsRejected() throws Exception {
        TrackerKey.in(directory, KeyPair.generate(new SecureRandom()));
        Files.setPosixFilePermissions(directory.resolve("tracker.key"), PosixFilePermissions.fromString("rw-r-----"));

        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> TrackerKey.in(directory, KeyPair.generate(new SecureRandom())))
                .withMessageContaining("chmod 600");
    }

    @Test
    void damagedKeyIsNotReplaced() throws Exception {
        TrackerKey.in(directory, KeyPair.generate(new SecureRandom()));
        Files.writeString(directory.resolve("tracker.key"), "nonsense");

        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> TrackerKey.in(directory, KeyPair.generate(new SecureRandom())))
                .withMessageContaining("tracker.key");
    }
}
