package org.kindling.cli.tab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.settings.Settings;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Model.CommandSpec;

/** The folders in which this user has used a till, so that another wallet of its account finds it. One file each. */
final class TillFolders {
    private final Optional<Path> home;

    TillFolders(CommandSpec command) {
        home = Settings.of(command).defaultDirectory().map(peer -> peer.resolveSibling("tills"));
    }

    static Path of(Path file) {
        return file.toAbsolutePath().resolveSibling(".").normalize();
    }

    void remember(Path till) {
        if (home.isEmpty()) {
            return;
        }
        byte[] folder = of(till).toString().getBytes(StandardCharsets.UTF_8);
        Path pointer = home.get().resolve(Hash.sha256(folder).hex());
        try {
            if (pointer.toFile().length() != folder.length) {
                PrivateFiles.createDirectory(home.get());
                Files.write(pointer, folder);
            }
        } catch (IOException readOnly) {
            // A sale must not depend on this.
        }
    }

    /** The files with this suffix in these folders, and then in the remembered ones. */
    Stream<Path> find(Stream<Path> folders, String suffix) {
        return Stream.concat(folders, home.stream().flatMap(TillFolders::list).flatMap(TillFolders::target))
                .distinct()
                .flatMap(TillFolders::list)
                .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file));
    }

    private static Stream<Path> target(Path pointer) {
        try {
            return Stream.of(Path.of(Files.readString(pointer)));
        } catch (IOException | InvalidPathException damaged) {
            return Stream.empty();
        }
    }

    private static Stream<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList().stream();
        } catch (IOException gone) {
            return Stream.empty();
        }
    }
}
