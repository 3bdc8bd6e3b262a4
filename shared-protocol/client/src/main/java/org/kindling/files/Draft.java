package org.kindling.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files and directories that are written in a {@link ScratchDirectory} beside their destination, and get their names
 * only
 * when they are complete. Everything that a command writes outside a data directory is written this way.
 *
 * <p>Rationale: any fixed temporary name, such as {@code NAME.new}, may be a file of the user.
 */
public final class Draft implements AutoCloseable {
    private final Path destination;
    private final ScratchDirectory scratch;
    private final Path directory;

    private Draft(Path destination, ScratchDirectory scratch) {
        this.destination = destination;
        this.scratch = scratch;
        this.directory = scratch.path().resolve("content");
    }

    /** The destination has an entry of this name, which was not changed. */
    public static final class NameTaken extends IOException {
        private static final long serialVersionUID = 1;

        NameTaken(Path target) {
            super("'" + target + "' already exists and was not changed; choose another name or directory");
        }
    }

    /** A draft of entries of this directory, which is created if it is missing. */
    public static Draft in(Path destination) throws IOException {
        if (!Files.isDirectory(destination)) {
            Files.createDirectories(destination);
        }
        Draft draft = new Draft(destination, ScratchDirectory.hiddenIn(destination, "unfinished"));
        try {
            Files.createDirectory(draft.directory);
            return draft;
        } catch (IOException e) {
            draft.close();
            throw e;
        }
    }

    /** A draft in the directory of this target. */
    public static Draft beside(Path target) throws IOException {
        return in(target.resolveSibling(""));
    }

    /** Whether anything has this name, also a link that leads nowhere. */
    public static boolean isTaken(Path target) {
        return Files.exists(target, LinkOption.NOFOLLOW_LINKS);
    }

    /** Atomically and durably creates or replaces a file; only its owner may read it. */
    public static void rewrite(Path file, byte[] content) throws IOException {
        try (Draft draft = beside(file)) {
            PrivateFiles.write(draft.of(file), content);
            draft.overwrite();
        }
    }

    /** Where the entries are written. */
    public Path directory() {
        return directory;
    }

    /** Where the entry is written that becomes this target. */
    public Path of(Path target) {
        return directory.resolve(String.valueOf(target.getFileName()));
    }

    /** A path for working files, which never reach the destination. */
    public Path workspace() {
        return scratch.path().resolve("work");
    }

    /**
     * Durably moves all entries to the destination, or none.
     *
     * @throws NameTaken if the destination has one of the names
     */
    public void publish() throws IOException {
        publish(Comparator.naturalOrder());
    }

    /** As {@link #publish()}, in this order. */
    public void publish(Comparator<Path> order) throws IOException {
        scratch.whileOpen(() -> {
            List<Path> published = new ArrayList<>();
            try {
                for (Path entry : entries().stream().sorted(order).toList()) {
                    moveExclusively(entry, target(entry));
                    published.add(entry);
                }
            } catch (IOException e) {
                for (Path entry : published) {
                    Files.move(target(entry), entry);
                }
                throw e;
            }
            PrivateFiles.syncDirectory(scratch.path());
        });
    }

    /** Durably moves all files to the destination; each atomically replaces one of its name. */
    public void overwrite() throws IOException {
        scratch.whileOpen(() -> {
            for (Path entry : entries()) {
                PrivateFiles.rename(entry, target(entry));
            }
            PrivateFiles.syncDirectory(scratch.path());
        });
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    private Path target(Path entry) {
        return destination.resolve(directory.relativize(entry));
    }

    /**
     * Gives an entry its name. Rationale: link(2) never replaces anything, while rename(2) replaces a file that appears
     * after the check.
     *
     * @throws NameTaken if the target exists
     */
    public static void moveExclusively(Path entry, Path target) throws IOException {
        try {
            if (Files.isRegularFile(entry) && link(entry, target)) {
                Files.delete(entry);
            } else {
                Files.move(entry, target);
            }
        } catch (IOException e) {
            throw e instanceof FileAlreadyExistsException ? new NameTaken(target) : e;
        }
    }

    /** False if the name is taken, and on file systems without hard links, such as exFAT. */
    private static boolean link(Path file, Path secondName) throws IOException {
        try {
            Files.createLink(secondName, file);
            return true;
        } catch (UnsupportedOperationException | FileSystemException e) {
            return false;
        }
    }

    /** Deletes what was not moved to the destination. */
    @Override
    public void close() {
        scratch.close();
    }
}
