package org.kindling.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.kindling.protocol.internal.Wait;

/**
 * Files that only their owner may read, and the steps that make changes survive a power cut.
 *
 * <p>A rename is durable only when its directory is synced (Pillai et al., "All File Systems Are Not Created Equal",
 * OSDI 2014).
 */
public final class PrivateFiles {
    private static final String FILE = "rw-------";
    private static final String DIRECTORY = "rwx------";

    /** How often, and at which interval, a file is tried again that another program has open on Windows. */
    private static final int REPLACE_ATTEMPTS_MAX = 40;

    private static final Duration REPLACE_PAUSE = Duration.ofMillis(50);

    private PrivateFiles() {}

    /** Creates this directory for its owner only; removes the permissions of others if it exists. */
    public static void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            if (isOpenToOthers(directory)) {
                FileAccess.set(directory, DIRECTORY);
            }
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        createChild(directory);
    }

    /** Creates a directory for its owner only, in one that must exist. */
    public static void createChild(Path directory) throws IOException {
        FileAccess.createDirectory(directory, DIRECTORY);
    }

    /** Creates an empty file that only its owner may read; an existing one is deleted first. */
    public static FileChannel create(Path file) throws IOException {
        Files.deleteIfExists(file);
        return FileAccess.open(file, FILE, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Opens a file that only its owner may read; creates it if it is missing. */
    static FileChannel openOrCreate(Path file) throws IOException {
        return FileAccess.open(
                file, FILE, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Writes and syncs a new file; if that fails, the file is deleted. */
    public static void write(Path file, byte[] content) throws IOException {
        deletingOnFailure(file, () -> {
            try (FileChannel channel = create(file)) {
                ByteBuffer rest = ByteBuffer.wrap(content);
                while (rest.hasRemaining()) {
                    channel.write(rest);
                }
                channel.force(true);
            }
        });
    }

    /** Writes a file. */
    public interface Writing {
        void run() throws IOException;
    }

    /** Deletes a file whose writing failed. Rationale: a partial file only makes a full disk fuller. */
    public static void deletingOnFailure(Path file, Writing writing) throws IOException {
        try {
            writing.run();
        } catch (IOException e) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException notDeleted) {
                e.addSuppressed(notDeleted);
            }
            throw e;
        }
    }

    /** Atomically and durably replaces a file, which this process must not have open, with a finished one. */
    public static void replace(Path finished, Path target) throws IOException {
        rename(finished, target);
        syncDirectory(target);
    }

    /** Rationale for the attempts: Windows refuses while a command or a virus scanner reads one of the files. */
    static void rename(Path finished, Path target) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(finished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                return;
            } catch (FileSystemException e) {
                if (!FileAccess.isOnWindows(target) || attempt == REPLACE_ATTEMPTS_MAX) {
                    throw e;
                }
                Wait.pause(REPLACE_PAUSE);
            }
        }
    }

    /** Gives a file a second name, so that the first can be replaced. */
    public static void keep(Path file, Path secondName) throws IOException {
        Files.deleteIfExists(secondName);
        try {
            Files.createLink(secondName, file);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // File systems without hard links, such as exFAT, report either.
            Files.copy(file, secondName, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Makes the entries of a file's directory durable. */
    public static void syncDirectory(Path file) throws IOException {
        if (FileAccess.isOnWindows(file)) {
            return;
        }
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Atomically and durably replaces the content of a file in the data directory of a peer, where {@code NAME.new} is
     * reserved for that; elsewhere see {@link Draft#rewrite}.
     */
    public static void rewrite(Path file, byte[] content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        write(fresh, content);
        replace(fresh, file);
    }

    /**
     * As {@link Draft#rewrite}, for an existing file whose owner must still be able to read it when another user, such
     * as root, runs this.
     */
    public static void rewriteForOwner(Path file, byte[] content) throws IOException {
        Path target = file.toRealPath();
        try (Draft draft = Draft.beside(target)) {
            Path fresh = draft.of(target);
            write(fresh, content);
            FileAccess.giveToOwnerOf(target, fresh);
            draft.overwrite();
        }
    }

    /**
     * Checks that only its owner may read a file with a secret. A file that a service manager provides is accepted,
     * because the user does not choose its permissions.
     *
     * @throws IOException if others may read the file; the message says what to do
     */
    public static void requirePrivate(Path file) throws IOException {
        if (!isOpenToOthers(file)) {
            return;
        }
        if (!isProvided(file)) {
            throw new IOException(file + " can be read by others; run: chmod 600 " + file);
        }
    }

    /** Whether every user of this machine can read a file, as some service managers provide it. */
    public static boolean isReadableByAll(Path file) throws IOException {
        return FileAccess.hasAny(file, "------r--");
    }

    /**
     * Whether a file was provided by systemd (credentials), Kubernetes (secrets) or Docker: this process may not write
     * it, or no one may, or it lies in the directory {@code ..TIME} to which Kubernetes links.
     */
    private static boolean isProvided(Path file) throws IOException {
        Path directory = file.toRealPath().getParent();
        boolean isLinked =
                directory != null && String.valueOf(directory.getFileName()).startsWith("..");
        return isLinked || !Files.isWritable(file) || !FileAccess.hasAny(file, "-w--w--w-");
    }

    /** Whether POSIX permissions let others read, write or run this file. */
    public static boolean isOpenToOthers(Path file) throws IOException {
        return Files.exists(file) && FileAccess.hasAny(file, "---rwxrwx");
    }

    /** Removes the permissions of others. */
    public static void restrict(Path file) throws IOException {
        if (isOpenToOthers(file) || FileAccess.isOnWindows(file)) {
            FileAccess.set(file, FILE);
        }
    }
}
