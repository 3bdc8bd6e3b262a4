package org.kindling.peer.shell.disk.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExtractedLibraryTest {
    @TempDir
    private Path directory;

    @Test
    void onlyOldLibrariesAreDeleted() throws Exception {
        Files.createFile(directory.resolve("liblz4-java123.so"));
        Path crypto = Files.createDirectory(directory.resolve("amazonCorrettoCryptoProviderNativeLibraries.0a1b"));
        Files.createFile(crypto.resolve("libcrypto.so"));
        Path other = Files.createFile(directory.resolve("liblz4-java-9f.so"));

        ExtractedLibrary.deleteAbandoned(directory, Instant.EPOCH);
        assertThat(crypto.resolve("libcrypto.so")).as("a new library").exists();

        ExtractedLibrary.deleteAbandoned(directory, Instant.now().plusSeconds(60));
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).containsExactly(other);
        }
    }
}
