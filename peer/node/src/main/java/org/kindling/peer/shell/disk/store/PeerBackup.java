package org.kindling.peer.shell.disk.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
 * The bulk of the services comes first, because it takes longest and refers to nothing.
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

    /** @param fileBytes the part of the bytes that is the bulk of the services */
    public record Size(long bytes, long fileBytes) {}

    /**
     * Copies everything, and syncs the copy.
     *
     * @param target must not exist, and exists only once the copy is complete
     * @param percent receives the progress
     */
    public Size copyTo(Path target, List<? extends ServiceFiles> services, boolean hasBulk, IntConsumer percent)
            throws IOException {
        require(DirectoryInventory.KEY);
        List<Path> bulk = new ArrayList<>();
        for (ServiceFiles service : services) {
            bulk.addAll(hasBulk ? service.bulkFiles(data) : List.of());
        }
        return copyTo(target, bulk, services, file -> true, percent);
    }

    /** As {@link #copyTo}, without the node key, the address book, the files of the API, and those of services. */
    public void copyLedgerTo(Path target) throws IOException {
        // A ledger that was set aside has no key.
        require(DirectoryInventory.KEY, DirectoryInventory.BLOCKS);
        copyTo(
                target,
                List.of(),
                List.of(),
                file -> LEDGER.contains(String.valueOf(file.getFileName())) || !data.equals(file.getParent()),
                percent -> {});
    }

    private void require(String... anyOf) throws IOException {
        if (Stream.of(anyOf).map(data::resolve).noneMatch(Files::exists)) {
            throw new IOException("'" + data + "' is no data directory of a peer");
        }
    }

    private Size copyTo(
            Path target,
            List<Path> contents,
            List<? extends ServiceFiles> services,
            Predicate<Path> isCopied,
            IntConsumer percent)
            throws IOException {
        if (new LedgerSwap(data).isUnfinished()) {
            throw new IOException(
                    "'kindling network rejoin' has not finished in '" + data + "'; run it again, or start that peer");
        }
        if (Draft.isTaken(target)) {
            throw new IOException("'" + target + "' already exists; choose another name");
        }
        long bytes =
                size(contents) + size(files(services).stream().filter(isCopied).toList());
        try (Draft draft = Draft.beside(target);
                Copier copier = new Copier(bytes, percent)) {
            requireRoom(parentOf(target), bytes, !contents.isEmpty());
            Path unfinished = draft.of(target);
            PrivateFiles.createDirectory(unfinished);
            for (Path file : contents) {
                copier.copy(file, unfinished.resolve(data.relativize(file)));
            }
            long fileBytes = copier.copied;
            for (Path file : files(services).stream().filter(isCopied).toList()) {
                copier.copy(file, unfinished.resolve(data.relativize(file)));
            }
            copier.sync();
            BackupMark.in(unfinished).write();
            draft.publish();
            return new Size(copier.copied, fileBytes);
        }
    }

    private static void requireRoom(Path parent, long bytes, boolean hasFiles) throws IOException {
        long free = Files.getFileStore(parent).getUsableSpace();
        if (free < bytes) {
            throw new IOException("'" + parent + "' has " + (free >> 20) + " MiB free, and the copy needs "
                    + (bytes >> 20) + "; choose another disk or make room" + (hasFiles ? ", or add --no-files" : ""));
        }
    }

    /** The files in the order in which they are copied. */
    private List<Path> files(List<? extends ServiceFiles> services) throws IOException {
        List<Path> files = new ArrayList<>(list(data));
        files.removeIf(file -> LOGS.contains(file.getFileName().toString()));
        for (ServiceFiles service : services) {
            files.addAll(service.backupFiles(data));
        }
        for (String directory : DIRECTORIES) {
            if (Files.isDirectory(data.resolve(directory))) {
                files.addAll(list(data.resolve(directory)));
            }
        }
        LOGS.stream().map(data::resolve).filter(Files::exists).forEach(files::add);
        return files.stream().distinct().toList();
    }

    /** The files in a folder, without temporary and damaged ones. */
    public static List<Path> list(Path directory) throws IOException {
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
            bytes += file.toFile().length();
        }
        return bytes;
    }

    /**
     * Copies files, and syncs many at a time. Rationale: they then share the commits of the file system, which makes
     * 10,000 small files several times faster.
     */
    private static final class Copier implements Closeable {
        private static final int UNSYNCED_MAX = 128;
        private static final int THREADS = 16;

        private final long all;
        private final IntConsumer percent;
        private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

        /** They stay open, because a file that is opened again may not report an earlier failure to write it. */
        private final List<FileChannel> unsynced = new ArrayList<>();

        private long copied;

        Copier(long all, IntConsumer percent) {
            this.all = all;
            this.percent = percent;
        }

        /** A running peer replaces some files; one that is gone was replaced by another snapshot, or erased. */
        void copy(Path file, Path target) throws IOException {
            createFolder(parentOf(target));
            try (FileChannel from = FileChannel.open(file, StandardOpenOption.READ)) {
                FileChannel to = PrivateFiles.create(target);
                unsynced.add(to);
                long size = from.size();
                long position = 0;
                while (position < size) {
                    position += from.transferTo(position, Math.min(CHUNK_BYTES, size - position), to);
                    percent.accept((int) Math.min(100, 100 * (copied + position) / Math.max(1, all)));
                }
                copied += size;
            } catch (NoSuchFileException replaced) {
                return;
            }
            if (unsynced.size() == UNSYNCED_MAX) {
                sync();
            }
        }

        private static void createFolder(Path folder) throws IOException {
            if (!Files.isDirectory(folder)) {
                createFolder(parentOf(folder));
                PrivateFiles.createChild(folder);
            }
        }

        void sync() throws IOException {
            List<Callable<Boolean>> tasks = new ArrayList<>();
            for (FileChannel channel : unsynced) {
                tasks.add(() -> {
                    try (channel) {
                        channel.force(true);
                        return true;
                    }
                });
            }
            try {
                for (Future<Boolean> task : threads.invokeAll(tasks)) {
                    task.get();
                }
                unsynced.clear();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the copy was interrupted");
            }
        }

        @Override
        public void close() throws IOException {
            threads.shutdown();
            for (FileChannel channel : unsynced) {
                channel.close();
            }
        }
    }

    /** Of any path but the root, which always exists. */
    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
