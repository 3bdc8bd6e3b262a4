package org.kindling.files;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files with secrets, as users and service managers provide them. */
final class PrivateFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-r-----", "rw-rw----"})
    void aFileOfTheUserMustBePrivate(String permissions) throws Exception {
        Path file = file(directory.resolve("wallet"), permissions);

        assertThatThrownBy(() -> PrivateFiles.requirePrivate(file)).hasMessageContaining("chmod 600");
    }

    @ParameterizedTest
    @ValueSource(strings = {"r--------", "r--r-----", "r--r--r--"})
    void aReadOnlyFileIsAccepted(String permissions) throws Exception {
        Path file = file(directory.resolve("wallet"), permissions);

        assertThatCode(() -> PrivateFiles.requirePrivate(file)).doesNotThrowAnyException();
    }

    @Test
    void aKubernetesSecretIsAccepted() throws Exception {
        Path version = Files.createDirectory(directory.resolve("..2026_01_02_03_04_05.678"));
        file(version.resolve("wallet"), "rw-r--r--");
        Files.createSymbolicLink(directory.resolve("..data"), version.getFileName());
        Path link = Files.createSymbolicLink(directory.resolve("wallet"), Path.of("..data", "wallet"));

        assertThatCode(() -> PrivateFiles.requirePrivate(link)).doesNotThrowAnyException();
    }

    private static Path file(Path file, String permissions) throws Exception {
        return Files.setPosixFilePermissions(
                Files.writeString(file, "secret"), PosixFilePermissions.fromString(permissions));
    }
}
