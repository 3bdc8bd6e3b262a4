package org.kindling.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * A class data sharing (CDS) archive of a peer's classes, used by all processes of all tests. It halves their start
 * time.
 *
 * <p>The first test creates the archive; tests in other JVMs wait for it.
 */
final class ClassArchive {
    /** The packaged jar, whose manifest names the libraries beside it. */
    static final Path JAR = Path.of(System.getProperty("kindling.jar"));

    private static final Path ARCHIVE = JAR.resolveSibling("tests.jsa");
    private static final List<String> OPTIONS = make();

    private ClassArchive() {}

    /** JVM options that use the archive; empty if it could not be created. */
    static List<String> options() {
        return OPTIONS;
    }

    private static List<String> make() {
        Path lockFile = JAR.resolveSibling("tests.lock");
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            if (!lock.isValid() || !isFresh()) {
                train();
            }
            return isFresh() ? List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:cds=off") : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the archive is newer than all jars in it. */
    private static boolean isFresh() throws IOException {
        if (!Files.exists(ARCHIVE)) {
            return false;
        }
        FileTime made = Files.getLastModifiedTime(ARCHIVE);
        try (Stream<Path> libraries = Files.list(JAR.resolveSibling("lib"))) {
            for (Path jar : Stream.concat(Stream.of(JAR), libraries).toList()) {
                if (made.compareTo(Files.getLastModifiedTime(jar)) <= 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Creates the archive from a peer that is stopped as soon as it is ready. */
    private static void train() throws IOException {
        Files.deleteIfExists(ARCHIVE);
        Path directory = Files.createTempDirectory(JAR.toAbsolutePath().getParent(), "training-");
        String village = directory.resolve("village").toString();
        CommandOutput.by("network", "create", "village", "--out", village, "--consensus", "pow");
        try (Kindling peer =
                Kindling.startForArchive(directory, ARCHIVE, "peer", "--network", village, "--data", "me", "--json")) {
            peer.ready();
            peer.interrupt();
        } catch (Exception e) {
            throw new IOException("the peer for the class archive did not start", e);
        }
    }
}
