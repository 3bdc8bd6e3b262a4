package org.kindling.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CorrettoLibraryTest {
    private static final String MARK = "com/amazon/corretto/crypto/provider/version.properties";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, linux-x86_64",
        "Linux, aarch64, linux-aarch_64",
        "Mac OS X, x86_64, osx-x86_64",
        "Mac OS X, aarch64, osx-aarch_64"
    })
    void eachSystemGetsItsOwnJarOfSeveral(String system, String processor, String classifier) throws IOException {
        URL[] jars = {jar("linux-x86_64"), jar("linux-aarch_64"), jar("osx-x86_64"), jar("osx-aarch_64")};
        try (URLClassLoader classPath = new URLClassLoader(jars, null)) {
            ClassLoader chosen = CorrettoLibrary.loaderOf(
                    CorrettoLibrary.classifier(system, processor).orElseThrow(), classPath);

            assertThat(chosen.getResource(MARK).toString()).contains(classifier);
        }
    }

    @Test
    void theJarOfAnApplicationThatHasMergedItsLibrariesIsUsed() throws IOException {
        try (URLClassLoader classPath = new URLClassLoader(new URL[] {jar("application")}, null)) {
            assertThat(CorrettoLibrary.loaderOf("osx-aarch_64", classPath)).isSameAs(classPath);
        }
    }

    @Test
    void noLibraryIsTriedOnOtherSystems() {
        assertThat(CorrettoLibrary.classifier("Windows 11", "amd64")).isEmpty();
        assertThat(CorrettoLibrary.classifier("Linux", "riscv64")).isEmpty();
    }

    private URL jar(String classifier) throws IOException {
        Path file = directory.resolve("provider-1-" + classifier + ".jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new ZipEntry(MARK));
        }
        return file.toUri().toURL();
    }
}
