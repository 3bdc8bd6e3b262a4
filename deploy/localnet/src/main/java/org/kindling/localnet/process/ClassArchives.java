package org.kindling.localnet.process;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The class data sharing (CDS) archives of this installation and JVM; the files need not exist.
 *
 * @param prefix the start of their paths
 */
public record ClassArchives(String prefix) {
    /** Empty unless the launcher has started this process. */
    public static Optional<ClassArchives> ofLauncher() {
        return Optional.ofNullable(System.getProperty("kindling.classes")).map(ClassArchives::new);
    }

    public Path tracker() {
        return Path.of(prefix + "-tracker.jsa");
    }

    /** Also for the other commands that are not short; most of them run peers. */
    public Path peer() {
        return Path.of(prefix + "-peer.jsa");
    }

    public Path shortCommands() {
        return Path.of(prefix + "-short.jsa");
    }

    /** A file whose existence tells the launcher that the native cryptography loads in this JVM. */
    public Path nativeMark() {
        return Path.of(prefix + ".native");
    }
}
