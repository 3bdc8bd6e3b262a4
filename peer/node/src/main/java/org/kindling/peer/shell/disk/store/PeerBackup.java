package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.Draft;
import org.kindling.files.PrivateFiles;

/**
 * Copies the data directory of a peer, which may be running. The copy is a data directory itself.
 *
 * <p>The order of the files keeps the copy whole while the peer writes: snapshots and frozen blocks refer to the block
 * log, which is only appended to and copied after them. The log of own statements comes last, so that the copy knows as
 * many signatures of the validator key as possible. The index is left out, because a start builds it again.
 *
 * @param data directory to copy
 */
public record PeerBackup(Path data) {
    private static final List<String> DIRECTORIES = List.of(DirectoryInventory.SNAPSHOTS, "frozen");
    private static final List<String> LOGS = List.of(DirectoryInventory.BLOCKS, DirectoryInventory.OWN);
    private static final List<String> LEDGER = List.of(
            DirectoryInventory.SPEC,
            DirectoryInventory.SPEC + ChecksummedFile.OLD,
            DirectoryInventory.DROPPED,
            DirectoryInventory.BLOCKS,
            DirectoryInventory.OWN);
    private static final Pattern NEEDLESS =
            Pattern.compile("lock|api\\.url|backup\\.mark|.*\\.new|.*\\.(torn|corrupt)-[0-9]+");
    private static final long CHUNK_BYTES = 16 << 20;

    /**
     * Copies everything, and syncs the copy.
     *
     * @param target must not exist, and exists only once the copy is complete
     * @param percent receives the progress
     * @return the size of the copy in bytes
     */
    public long copyTo(Path target, IntConsumer percent) throws IOException {
        require(DirectoryInventory.KEY);
        return copyTo(target, file -> true, percent);
    }

    /** As {@link #copyTo}, without the node key, the address book and the files of the API. */
    public void copyLedgerTo(Path target) throws IOException {
        // A ledger that was set aside has no key.
        require(DirectoryInventory.KEY, DirectoryInventory.BLOCKS);
        copyTo(
                target,
                file -> LEDGER.contains(String.valueOf(file.getFileName())) || !data.equals(file.getParent()),
                percent -> {});
    }

    private void require(String... anyOf) throws IOException {
        if (Stream.of(anyOf).map(data::resolve).noneMatch(Files::exists)) {
            throw new IOException("'" + data + "' is no data directory of a peer");
        }
    }

    private long copyTo(Path target, Predicate<Path> isCopied, IntConsumer percent) throws IOException {
        if (new LedgerSwap(data).isUnfinished()) {
            throw new IOException(
                    "'kindling network rejoin' has not finished in '" + data + "'; run it again, or start that peer");
        }
        if (Draft.isTaken(target)) {
            throw new IOException("'" + target + "' already exists; choose another name");
        }
        List<Path> files = files().stream().filter(isCopied).toList();
        long bytes = size(files);
        try (Draft draft = Draft.beside(target)) {
            requireRoom(parentOf(target), bytes);
            Path unfinished = draft.of(target);
            PrivateFiles.createDirectory(unfinished);
            long copied = 0;
            for (Path file : files) {
                copied += copy(file, unfinished.resolve(data.relativize(file)), copied, bytes, percent);
            }
            BackupMark.in(unfinished).write();
            draft.publish();
            return copied;
        }
    }

    private static void requireRoom(Path parent, long bytes) throws IOException {
        long free = Files.getFileStore(parent).getUsableSpace();
        if (free < bytes) {
            throw new IOException("'" + parent + "' has " + (free >> 20) + " MiB free, and the copy needs "
                    + (bytes >> 20) + "; choose another disk or make room");
        }
    }

    /** The files in the order in which they are copied. */
    private List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>(list(data));
        files.removeIf(file -> LOGS.contains(file.getFileName().toString()));
        for (String directory : DIRECTORIES) {
            if (Files.isDirectory(data.resolve(directory))) {
                files.addAll(list(data.resolve(directory)));
            }
        }
        LOGS.stream().map(data::resolve).filter(Files::exists).forEach(files::add);
        return files;
    }

    private static List<Path> list(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, Files::isRegularFile)) {
            for (Path file : found) {
                if (!NEEDLESS.matcher(file.getFileName().toString()).matches()) {
                    files.add(file);
                }
            }
        }
        files.sort(Comparator.naturalOrder());
        return files;
    }

    private static long size(List<Path> files) throws IOException {
        long bytes = 0;
        for (Path file : files) {
            bytes += Files.exists(file) ? Files.size(file) : 0;
        }
        return bytes;
    }

    /** A running peer replaces some files; one that is gone was replaced by another snapshot. */
    private static long copy(Path file, Path target, long before, long all, IntConsumer percent) throws IOException {
        if (!Files.isDirectory(parentOf(target))) {
            PrivateFiles.createChild(parentOf(target));
        }
        try (FileChannel from = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel to = PrivateFiles.create(target)) {
            long size = from.size();
            long position = 0;
            while (position < size) {
                position += from.transferTo(position, Math.min(CHUNK_BYTES, size - position), to);
                percent.accept((int) Math.min(100, 100 * (before + position) / Math.max(1, all)));
            }
            to.force(true);
            return size;
        } catch (NoSuchFileException replaced) {
            return 0;
        }
    }

    /** Of any path but the root, which always exists. */
    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
