package org.kindling.peer.shell.disk.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mapdb.Serializer;

/**
 * The file of a native hash function, which MapDB extracts into the temporary directory at each start and which stays
 * there if the process is killed.
 */
final class ExtractedLibrary {
    private static final String NAME = "liblz4-java";

    /** What this library and the cryptographic ones extract, which is needed only until they are loaded. */
    private static final Pattern EXTRACTED = Pattern.compile(
            NAME + "[0-9]+\\.so|libnetty_tcnative\\w+\\.so|amazonCorrettoCryptoProviderNativeLibraries\\.[0-9a-f]+");

    /** On Linux, lists the files that this process has mapped; a mapped file can be deleted. */
    private static final Path MAPPED = Path.of("/proc/self/maps");

    private static boolean isLoaded;

    private ExtractedLibrary() {}

    /** Loads the library and deletes its file; does nothing from the second call on. */
    static synchronized void load() {
        if (isLoaded) {
            return;
        }
        isLoaded = Serializer.BYTE_ARRAY.isTrusted();
        Path temporary = Path.of(System.getProperty("java.io.tmpdir", "")).toAbsolutePath();
        try {
            if (Files.isReadable(MAPPED)) {
                deleteOwn(temporary);
                deleteAbandoned(temporary, InstantSource.system().instant().minus(1, ChronoUnit.HOURS));
            }
        } catch (IOException e) {
            // The files stay, and the next start deletes them.
        }
    }

    private static void deleteOwn(Path temporary) throws IOException {
        try (Stream<String> lines = Files.lines(MAPPED)) {
            Set<Path> files = lines.filter(line -> line.contains("/" + NAME))
                    .map(line -> Path.of(line.substring(line.indexOf('/'))))
                    .filter(file -> file.startsWith(temporary))
                    .collect(Collectors.toSet());
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Deletes what killed processes of this user extracted before this time. */
    static void deleteAbandoned(Path temporary, Instant before) throws IOException {
        for (Path extracted : children(temporary)) {
            if (EXTRACTED.matcher(String.valueOf(extracted.getFileName())).matches()
                    && isOwn(extracted)
                    && Files.getLastModifiedTime(extracted, LinkOption.NOFOLLOW_LINKS)
                            .toInstant()
                            .isBefore(before)) {
                if (Files.isDirectory(extracted, LinkOption.NOFOLLOW_LINKS)) {
                    for (Path file : children(extracted)) {
                        Files.deleteIfExists(file);
                    }
                }
                Files.deleteIfExists(extracted);
            }
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        }
    }

    private static boolean isOwn(Path file) throws IOException {
        return Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(Path.of("/proc/self")));
    }
}
