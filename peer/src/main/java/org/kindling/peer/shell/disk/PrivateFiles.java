package org.kindling.peer.shell.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * Files that only their owner may read, and the steps that make changes survive a power cut.
 *
 * <p>A rename is durable only when its directory is synced (Pillai et al., "All File Systems Are Not Created Equal",
 * OSDI 2014).
 */
public final class PrivateFiles {
    private static final boolean HAS_PERMISSIONS =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    private static final Set<PosixFilePermission> OTHERS_MAY = EnumSet.complementOf(EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE));

    private static final Set<PosixFilePermission> MAY_WRITE = EnumSet.of(
            PosixFilePermission.OWNER_WRITE, PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private PrivateFiles() {}

    /** Creates this directory for its owner only; removes the permissions of others if it exists. */
    public static void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            restrict(folder, "rwx------");
            return;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        createChild(folder);
    }

    /** Creates a directory for its owner only, in one that must exist. */
    static void createChild(Path folder) throws IOException {
        Files.createDirectory(folder, permissions("rwx------"));
    }

    /** Creates an empty file that only its owner may read; an existing one is deleted first. */
    public static FileChannel create(Path file) throws IOException {
        Files.deleteIfExists(file);
        return FileChannel.open(
                file, EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions("rw-------"));
    }

    /** Opens a file that only its owner may read; creates it if it is missing. */
    static FileChannel openOrCreate(Path file) throws IOException {
        return FileChannel.open(
                file,
                EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                permissions("rw-------"));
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

    /** Atomically and durably replaces a file with a finished one. */
    public static void replace(Path finished, Path target) throws IOException {
        Files.move(finished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncFolder(target);
    }

    /** Gives a file a second name, so that the first can be replaced. */
    static void keep(Path file, Path secondName) throws IOException {
        Files.deleteIfExists(secondName);
        try {
            Files.createLink(secondName, file);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // File systems without hard links, such as exFAT, report either.
            Files.copy(file, secondName, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Makes the entries of a file's directory durable. */
    static void syncFolder(Path file) throws IOException {
        if (System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows")) {
            return;
        }
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            return;
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Atomically and durably replaces the content of a file in the data directory of a peer, where {@code NAME.new} is
     * reserved for that; elsewhere see {@link Draft#rewrite}.
     */
    static void rewrite(Path file, byte[] content) throws IOException {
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
            UserPrincipal owner = Files.getOwner(target);
            if (!Files.getOwner(fresh).equals(owner)) {
                Files.setOwner(fresh, owner);
            }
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
        return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    }

    /**
     * Whether a file was provided by systemd (credentials), Kubernetes (secrets) or Docker: this process may not write
     * it, or no one may, or it lies in the directory {@code ..TIME} to which Kubernetes links.
     */
    private static boolean isProvided(Path file) throws IOException {
        Path folder = file.toRealPath().getParent();
        boolean isLinked =
                folder != null && String.valueOf(folder.getFileName()).startsWith("..");
        return isLinked
                || !Files.isWritable(file)
                || Files.getPosixFilePermissions(file).stream().noneMatch(MAY_WRITE::contains);
    }

    /** Whether others may read, write or run this file. */
    static boolean isOpenToOthers(Path file) throws IOException {
        if (!HAS_PERMISSIONS || !Files.exists(file)) {
            return false;
        }
        Set<PosixFilePermission> granted = Files.getPosixFilePermissions(file);
        return granted.stream().anyMatch(OTHERS_MAY::contains);
    }

    /** Removes the permissions of others. */
    static void restrict(Path file) throws IOException {
        restrict(file, "rw-------");
    }

    private static void restrict(Path file, String text) throws IOException {
        if (isOpenToOthers(file)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(text));
        }
    }

    private static FileAttribute<?>[] permissions(String text) {
        return HAS_PERMISSIONS
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))}
                : new FileAttribute<?>[0];
    }
}
