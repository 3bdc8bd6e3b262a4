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

    /** Saves a tenth of a start. The JVMs of the tests, and those of the packages, verify the same classes. */
    private static final String UNVERIFIED = "-XX:-BytecodeVerificationRemote";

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
            return isFresh()
                    ? List.of(
                            "-XX:SharedArchiveFile=" + ARCHIVE,
                            "-Xlog:cds*=off",
                            "-XX:+UnlockDiagnosticVMOptions",
                            UNVERIFIED)
                    : List.of();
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

    /** Creates the archive from the validator of a club, which is stopped as soon as it is ready. */
    private static void train() throws IOException {
        Files.deleteIfExists(ARCHIVE);
        Path directory = Files.createTempDirectory(JAR.toAbsolutePath().getParent(), "training-");
        String village = directory.resolve("village").toString();
        CommandOutput.by("network", "create", "village", "--out", village, "--profile", "private");
        String line =
                "peer --network village --data me --validator village/validator-1.wallet --public-listen 127.0.0.1:0 --json";
        try (Kindling peer = Kindling.startForArchive(directory, ARCHIVE, line.split(" ", -1))) {
            peer.ready();
            peer.interrupt();
        } catch (Exception e) {
            throw new IOException("the peer for the class archive did not start", e);
        }
    }
}
