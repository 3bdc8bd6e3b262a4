package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The archives with files that earlier releases have written. */
public final class ReleasedFiles {
    private ReleasedFiles() {}

    public static void unpack(String release, Path directory) throws IOException {
        try (InputStream resource = ReleasedFiles.class.getResourceAsStream("release-" + release + ".zip");
                ZipInputStream zip = new ZipInputStream(resource)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.getParent());
                    Files.copy(zip, target);
                    assertThat(target.toFile().setReadable(false, false)).isTrue();
                    assertThat(target.toFile().setReadable(true, true)).isTrue();
                }
            }
        }
    }
}
