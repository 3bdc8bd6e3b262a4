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
    private Path folder;

    @Test
    void onlyOldLibrariesAreDeleted() throws Exception {
        Files.createFile(folder.resolve("liblz4-java123.so"));
        Path crypto = Files.createDirectory(folder.resolve("amazonCorrettoCryptoProviderNativeLibraries.0a1b"));
        Files.createFile(crypto.resolve("libcrypto.so"));
        Path other = Files.createFile(folder.resolve("liblz4-java-9f.so"));

        ExtractedLibrary.deleteAbandoned(folder, Instant.EPOCH);
        assertThat(crypto.resolve("libcrypto.so")).as("a new library").exists();

        ExtractedLibrary.deleteAbandoned(folder, Instant.now().plusSeconds(60));
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).containsExactly(other);
        }
    }
}
