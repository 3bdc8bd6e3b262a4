package org.kindling.localnet.process;

import java.nio.file.Path;
import java.util.Optional;

/** The class data sharing (CDS) archives of this installation and JVM; the files need not exist. */
public record ClassArchives(Path tracker, Path peer, Path otherCommands) {
    /** Empty unless the launcher has started this process. */
    public static Optional<ClassArchives> ofLauncher() {
        return Optional.ofNullable(System.getProperty("kindling.classes"))
                .map(prefix -> new ClassArchives(
                        Path.of(prefix + "-tracker.jsa"),
                        Path.of(prefix + "-peer.jsa"),
                        Path.of(prefix + "-other.jsa")));
    }

    /** A file whose existence tells the launcher that the native cryptography loads in this JVM. */
    public Path nativeMark() {
        return peer.resolveSibling(String.valueOf(peer.getFileName()).replaceFirst("-peer\\.jsa$", ".native"));
    }

    /** The class path with which the launcher starts peers; their archive works with no other. */
    public Path peerJar() {
        return peer.resolveSibling("lib").resolve("kindling-peer-command.jar");
    }
}
