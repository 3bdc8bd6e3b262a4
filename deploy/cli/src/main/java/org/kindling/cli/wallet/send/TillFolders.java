package org.kindling.cli.wallet.send;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.settings.Settings;
import org.kindling.client.wallet.NodeKey;
import org.kindling.files.FileAccess;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine.Model.CommandSpec;

/** The folders in which this user has used a till, so that another wallet of its account finds it. One file each. */
public final class TillFolders {
    public static final String SUFFIX = ".till";

    private final Optional<Path> home;

    public TillFolders(CommandSpec command) {
        home = Settings.of(command).defaultDirectory().map(peer -> peer.resolveSibling("tills"));
    }

    public static Path of(Path file) {
        return file.toAbsolutePath().resolveSibling(".").normalize();
    }

    public void remember(Path till) {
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

    /** Waits until no other process has this lock. Without a writable home there is none, and sales go on. */
    public Closeable lock() throws IOException {
        if (home.isEmpty()) {
            return () -> {};
        }
        FileChannel channel;
        try {
            channel = FileAccess.open(
                    home.get().resolveSibling("tills.lock"),
                    "rw-------",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        } catch (IOException readOnly) {
            return () -> {};
        }
        try {
            channel.lock();
        } catch (IOException withoutLocks) {
            channel.close();
        }
        return channel;
    }

    /** Remembers the till of a wallet, if it has one. */
    Optional<Path> rememberOf(Path wallet) {
        try {
            Optional<Path> till = Optional.of(Path.of(NodeKey.file(wallet).toRealPath() + SUFFIX))
                    .filter(Files::exists);
            till.ifPresent(this::remember);
            return till;
        } catch (IOException noFile) {
            return Optional.empty();
        }
    }

    /** The tills in these folders, and then in the remembered ones. */
    public Stream<Path> find(Stream<Path> folders) {
        return Stream.concat(folders, home.stream().flatMap(TillFolders::list).flatMap(TillFolders::target))
                .distinct()
                .flatMap(TillFolders::list)
                .filter(file -> file.toString().endsWith(SUFFIX) && Files.isRegularFile(file));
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
