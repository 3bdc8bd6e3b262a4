package org.kindling.cli.support;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.files.TextFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Files with secrets, such as wallets, passphrases and tokens. */
public final class SecretFile {
    /** Rationale: logging starts slowly, and most commands have nothing to log. */
    private static final class Log {
        static final Logger LOG = LoggerFactory.getLogger(SecretFile.class);
    }

    private SecretFile() {}

    /** The content of a file, a descriptor, or of standard input if the name is {@code -}. */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        return file.toString().equals("-") && !Files.exists(file)
                ? TextFile.bytes(System.in, bytesMax)
                : TextFile.bytes(file, bytesMax);
    }

    /** The text of the file that this option names, as {@link TextFile#decode} returns it. */
    public static String text(Path file, int bytesMax, String option, ExitCode exitCode) {
        try {
            return TextFile.decode(bytes(file, bytesMax));
        } catch (IOException e) {
            throw unreadable(file, option, exitCode, e);
        }
    }

    /** Names the file only if it, or its directory, exists. Rationale: users put the secret itself in its place. */
    public static CommandFailed unreadable(Path file, String option, ExitCode exitCode, IOException failure) {
        Path directory = file.getParent();
        boolean isPath = Files.exists(file)
                || (directory != null && directory.getFileName() != null && Files.exists(directory))
                || !(failure instanceof FileSystemException)
                || failure instanceof AccessDeniedException;
        return isPath
                ? new CommandFailed(
                        exitCode,
                        option + " is '" + file + "', which cannot be read: " + FileFailure.reason(failure),
                        failure)
                : new CommandFailed(
                        exitCode,
                        "the file of " + option + " does not exist; give the name of a file, or - for standard input,"
                                + " and never the secret itself");
    }

    /** As {@link PrivateFiles#requirePrivate}; warns if every user can read a file that a service manager provides. */
    public static void requirePrivate(Path file) throws IOException {
        PrivateFiles.requirePrivate(file);
        warnIfReadableByAll(file);
    }

    /** Warns if every user can read a file that a service manager provides. */
    public static void warnIfReadableByAll(Path file) {
        try {
            if (PrivateFiles.isReadableByAll(file)) {
                Log.LOG.warn("{} can be read by every user of this machine", file);
            }
        } catch (IOException e) {
            Log.LOG.warn("{}", FileFailure.reason(e));
        }
    }

    /** As {@link #requirePrivate}, but only warns. For a file that is useless without another one. */
    public static void recommendPrivate(Path file) {
        try {
            if (Files.isRegularFile(file)) {
                requirePrivate(file);
            }
        } catch (IOException e) {
            Log.LOG.warn("{}", e.getMessage());
        }
    }
}
