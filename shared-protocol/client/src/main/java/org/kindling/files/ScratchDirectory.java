package org.kindling.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory with a unique name, created exclusively and readable by its owner only; on Windows it has the
 * ACL of its parent. It is locked while its process runs; the next one that is created beside it deletes those of
 * killed processes. Thread-safe.
 */
public final class ScratchDirectory implements AutoCloseable {
    private static final String PREFIX = "kindling-";

    /** Distinguishes these directories from others, such as that of a peer. Created once the directory is locked. */
    private static final String MARK = "deleted-when-unlocked";

    private static final int ATTEMPTS = 5;

    /** Those of this process, by name. */
    private static final Map<String, ScratchDirectory> OPEN = new ConcurrentHashMap<>();

    private final Path path;
    private @Nullable DirectoryLock lock;
    private boolean isClosed;

    private ScratchDirectory(Path path) {
        this.path = path;
    }

    /** A directory {@code kindling-PURPOSE-NUMBER} in an existing one. */
    public static ScratchDirectory in(Path parent, String purpose) throws IOException {
        return create(parent, PREFIX + purpose + "-");
    }

    /** As {@link #in}, with a name that listings and wildcards leave out. */
    static ScratchDirectory hiddenIn(Path parent, String purpose) throws IOException {
        return create(parent, "." + PREFIX + purpose + "-");
    }

    private static ScratchDirectory create(Path parent, String prefix) throws IOException {
        ScratchDirectory directory = new ScratchDirectory(Files.createTempDirectory(parent, prefix));
        OPEN.put(name(directory.path), directory);
        directory.mark();
        deleteAbandoned(parent, directory.path);
        return directory;
    }

    private synchronized void mark() {
        try {
            lock = DirectoryLock.take(path, "command", () -> {});
            Files.createFile(path.resolve(MARK));
        } catch (IOException e) {
            // Some file systems have no locks. Without the mark, only this process deletes the directory.
        }
    }

    private static void deleteAbandoned(Path parent, Path own) {
        try (DirectoryStream<Path> beside = Files.newDirectoryStream(parent, "{.,}" + PREFIX + "*")) {
            UserPrincipal user = Files.getOwner(own);
            for (Path directory : beside) {
                if (!OPEN.containsKey(name(directory)) && isAbandoned(directory, user)) {
                    delete(directory);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // A directory may be writable and not readable.
        }
    }

    private static boolean isAbandoned(Path directory, UserPrincipal user) {
        try {
            return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    && Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(user)
                    && Files.isRegularFile(directory.resolve(MARK), LinkOption.NOFOLLOW_LINKS)
                    && !DirectoryLock.isHeldElsewhere(directory);
        } catch (IOException e) {
            return false;
        }
    }

    private static String name(Path directory) {
        return String.valueOf(directory.getFileName());
    }

    public Path path() {
        return path;
    }

    /** Runs a step to its end before the directory can be deleted; fails if deleting has begun. */
    synchronized void whileOpen(PrivateFiles.Writing step) throws IOException {
        if (isClosed) {
            throw new InterruptedIOException("interrupted");
        }
        step.run();
    }

    /** Closes the directory of this process that has this path; leaves any other alone. */
    public static void closeAt(Path path) {
        ScratchDirectory directory = OPEN.get(name(path));
        if (directory != null) {
            directory.close();
        }
    }

    /** Closes all directories of this process; called when it ends. */
    public static void closeAll() {
        OPEN.values().forEach(ScratchDirectory::close);
    }

    /** Deletes the directory with its content. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        delete(path);
        OPEN.remove(name(path));
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException e) {
            // The lock ends with the process, and its file is deleted.
        }
        if (FileAccess.isOnWindows(path)) {
            // There the file of the lock, and so its directory, may remain until it is closed.
            delete(path);
        }
    }

    /** Rationale for several attempts: a part of this process that has not ended yet may still create files. */
    private static void delete(Path directory) {
        for (int attempt = 0; attempt < ATTEMPTS && Files.exists(directory, LinkOption.NOFOLLOW_LINKS); attempt++) {
            try {
                Files.walkFileTree(directory, new Deleting());
            } catch (IOException e) {
                // A new file appeared; the next attempt deletes it.
            }
        }
    }

    /** Deletes everything that is still there. */
    private static final class Deleting extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException reason) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException reason) throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
