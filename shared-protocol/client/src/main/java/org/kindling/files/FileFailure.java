package org.kindling.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Explains why a file or directory cannot be used, and what to do.
 *
 * <p>Rationale: the message of many Java I/O exceptions is only the file name.
 */
public final class FileFailure {
    private FileFailure() {}

    /** The cause and a remedy, or else the message of the failure. */
    public static String reason(Throwable failure) {
        return message(failure).orElse(String.valueOf(failure.getMessage()));
    }

    /** The cause and a remedy; empty if the failure has another cause. */
    public static Optional<String> message(Throwable failure) {
        if (failure instanceof AccessDeniedException denied) {
            return Optional.of(denied(denied.getFile()));
        }
        if (failure instanceof FileAlreadyExistsException || failure instanceof NotDirectoryException) {
            return Optional.of("'" + ((FileSystemException) failure).getFile() + "' exists and is not a directory");
        }
        if (failure instanceof NoSuchFileException missing) {
            return Optional.of("'" + missing.getFile() + "' does not exist");
        }
        return failure instanceof IOException ? ofSystem(failure) : Optional.empty();
    }

    /**
     * The cause and a remedy if the machine is the reason, such as a full disk, and not a missing file, which this
     * program might have caused itself.
     */
    public static Optional<String> ofMachine(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean isDenied = cause instanceof AccessDeniedException;
            Optional<String> message =
                    isDenied ? message(cause) : cause instanceof IOException ? ofSystem(cause) : Optional.empty();
            if (message.isPresent()) {
                return message;
            }
        }
        return Optional.empty();
    }

    /** Explains the texts that Linux and macOS give for an error number. */
    private static Optional<String> ofSystem(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        String file = failure instanceof FileSystemException named && named.getFile() != null ? named.getFile() : "";
        if (text.endsWith("Not a directory")) {
            return Optional.of(notDirectory(existing(Path.of(file))));
        }
        if (text.endsWith("Is a directory")) {
            return Optional.of("it is a directory, not a file");
        }
        if (text.endsWith("No space left on device")) {
            return Optional.of("the disk is full; free some space and try again");
        }
        if (text.endsWith("Disk quota exceeded")) {
            return Optional.of("the disk quota of this user is used up; free some space and try again");
        }
        if (text.endsWith("Read-only file system")) {
            return Optional.of("the disk is mounted read-only; choose a directory on another one");
        }
        if (text.endsWith("Too many open files")) {
            return Optional.of("this process has too many open files; raise the limit, such as with: ulimit -n 65536");
        }
        return Optional.empty();
    }

    private static String notDirectory(Path file) {
        return "'" + file + "' is a file, not a directory";
    }

    /** @param text the file that was to be used */
    private static String denied(String text) {
        return forbidden(blocked(Path.of(text).toAbsolutePath()));
    }

    /** Says who may use this file or directory, which this process may not. */
    public static String forbidden(Path path) {
        String owner = owner(path);
        String start = "no permission to use '" + path + "'";
        if (owner.isEmpty()) {
            return start + "; change its permissions";
        }
        return owner.equals(System.getProperty("user.name"))
                ? start + ", although it belongs to this user; run: chmod -R u+rwX '" + path + "'"
                : start + ", which belongs to " + owner + "; run the command as that user, or change the permissions";
    }

    /** Why a directory cannot be examined: one above it may not be entered, or is a file; empty if it can. */
    public static Optional<String> hidden(Path directory) {
        if (Files.exists(directory) || Files.notExists(directory)) {
            return Optional.empty();
        }
        Path existing = existing(directory);
        return Optional.of(Files.isRegularFile(existing) ? notDirectory(existing) : denied(directory.toString()));
    }

    /** The directory that may not be entered or written, or the file itself. */
    private static Path blocked(Path file) {
        Path existing = existing(file);
        for (Path directory = existing.getParent(); directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory) && !Files.isExecutable(directory)) {
                return directory;
            }
        }
        return existing;
    }

    /** The path itself or the closest one above it that exists. */
    private static Path existing(Path path) {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing;
    }

    private static String owner(Path path) {
        try {
            return Files.getOwner(path).getName();
        } catch (IOException | UnsupportedOperationException e) {
            return "";
        }
    }
}
