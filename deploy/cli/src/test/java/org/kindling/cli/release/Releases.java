package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The stored surfaces: one directory for each release, with one file for each kind. */
final class Releases {
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "releases");

    /** The name under which this build is stored as a release; empty if it is only checked. */
    private static final String NEW_RELEASE = System.getProperty("kindling.release", "");

    /** What e06d6fb promised and a34d8bc contradicts: a method has one result type, which compiled callers name. */
    private static final Surface CONTRADICTED = Surface.parse("""
            org.kindling.localnet.process.RunningPeer
              serveWallets(Facilities, PublicOptions): WalletUrl
            """);

    private Releases() {}

    /** What any release has promised. */
    static Surface promised(String kind) throws IOException {
        Surface all = new Surface();
        each(kind).forEach(all::addAll);
        return all;
    }

    static List<Surface> each(String kind) throws IOException {
        List<Surface> surfaces = new ArrayList<>();
        for (Path release : all()) {
            surfaces.add(read(release, kind));
        }
        return surfaces;
    }

    /**
     * Fails if this build lacks something that a release has.
     *
     * @param remarks what else helps to find the cause
     */
    static void check(String kind, Surface present, String remarks) throws IOException {
        StringBuilder losses = new StringBuilder();
        Surface reported = new Surface();
        reported.addAll(present);
        reported.addAll(CONTRADICTED);
        for (Path release : all()) {
            Surface gone = read(release, kind).without(reported);
            if (!gone.subjects().isEmpty()) {
                losses.append("Release %s has this (%s.txt), and this build does not:\n%s"
                        .formatted(release.getFileName(), kind, gone));
                reported.addAll(gone);
            }
        }
        if (!losses.isEmpty()) {
            fail("%sRestore it: docs/compatibility.md promises it to users.%n%s", losses, remarks);
        }
        if (!NEW_RELEASE.isEmpty()) {
            Files.writeString(
                    Files.createDirectories(DIRECTORY.resolve(NEW_RELEASE)).resolve(kind + ".txt"), present.toString());
        }
    }

    static List<Path> all() throws IOException {
        try (Stream<Path> releases = Files.list(DIRECTORY)) {
            List<Path> earlier = releases.filter(
                            release -> !release.getFileName().toString().equals(NEW_RELEASE))
                    .sorted()
                    .toList();
            assertThat(earlier.isEmpty() && NEW_RELEASE.isEmpty())
                    .as("%s is empty", DIRECTORY)
                    .isFalse();
            return earlier;
        }
    }

    private static Surface read(Path release, String kind) throws IOException {
        return Surface.parse(Files.readString(release.resolve(kind + ".txt")));
    }
}
