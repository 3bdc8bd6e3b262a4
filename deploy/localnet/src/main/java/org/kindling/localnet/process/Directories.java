package org.kindling.localnet.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.files.FileFailure;
import org.kindling.files.ScratchDirectory;

/** Directories in the system's temporary directory, readable by their owner only. */
public final class Directories {
    private Directories() {}

    /** Creates a {@link ScratchDirectory}, which is deleted when the process ends, if not before. */
    public static Path temporary(String name) {
        try {
            return ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir", "")), name)
                    .path();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** As {@link #temporary}, but the directory stays. */
    public static Path kept(String name) {
        try {
            return Files.createTempDirectory("kindling-" + name + "-");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static StartFailed unusable(IOException reason) {
        return new StartFailed(
                "no temporary directory can be created in " + System.getProperty("java.io.tmpdir") + ": "
                        + FileFailure.reason(reason)
                        + "; name another one with KINDLING_JAVA_OPTS=-Djava.io.tmpdir=DIR",
                reason);
    }

    /** Deletes a directory that {@link #temporary} has created, with its content; never any other. */
    public static void delete(Path directory) {
        ScratchDirectory.closeAt(directory);
    }
}
