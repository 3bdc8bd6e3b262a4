package org.kindling.cli.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import org.kindling.files.Draft;
import org.kindling.files.FileAccess;

/** Creates files that must not exist yet. A file is either complete and on disk, or it does not exist. */
public final class NewFile {
    /** Permissions of a file that only its owner may read. */
    public static final String PRIVATE = "rw-------";

    /** Permissions of a file that every user may read. */
    public static final String PUBLIC = "rw-r--r--";

    private NewFile() {}

    /** Writes files to a directory. */
    public interface Content {
        void writeTo(Path directory) throws IOException;
    }

    public static void requireAbsent(Path file) {
        if (Draft.isTaken(file)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file + "' already exists and was not changed; choose another name or directory");
        }
    }

    /**
     * Writes the file, then syncs it and its directory, so that it survives a crash once this returns.
     *
     * @param permissions as {@code ls} prints them
     */
    public static void write(Path file, byte[] content, String permissions) {
        requireAbsent(file);
        try (Draft draft = Draft.beside(file)) {
            fill(draft.of(file), content, permissions);
            draft.publish();
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /**
     * Adds files that belong together to a directory, which is created if it is missing: all of them, or none.
     *
     * @param last name of the file that appears last, and so shows after a power cut that all others exist
     */
    public static void writeAll(Path directory, String last, Content content) {
        try (Draft draft = Draft.in(directory)) {
            content.writeTo(draft.directory());
            draft.publish(Comparator.comparing(file -> file.endsWith(last)));
        } catch (IOException e) {
            throw failure(directory, e);
        }
    }

    private static void fill(Path file, byte[] content, String permissions) throws IOException {
        try (FileChannel channel =
                FileAccess.open(file, permissions, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
    }

    private static CommandFailed failure(Path target, IOException cause) {
        return cause instanceof Draft.NameTaken
                ? new CommandFailed(ExitCode.REFUSED, String.valueOf(cause.getMessage()), cause)
                : CommandFailed.unwritable(target, cause);
    }
}
