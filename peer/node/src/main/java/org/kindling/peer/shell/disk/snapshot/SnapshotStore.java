package org.kindling.peer.shell.disk.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * The newest states, which save replaying the whole log at a start.
 *
 * <p>Snapshots are written one at a time on another thread; of those that arrive during a write, only the newest is
 * written. Nothing depends on a snapshot: without one, the replay takes longer.
 */
public final class SnapshotStore {
    static final int KEPT = 2;
    private static final String SUFFIX = ".snap";
    /** Suffix while a file is being written. After a crash such a file is never reused, so opening deletes it. */
    private static final String UNFINISHED = ".new";

    private final Path directory;
    private final NetworkId network;
    private final Executor background;
    private final Consumer<DiskReport> reports;
    private final AtomicReference<@Nullable Snapshot> pending = new AtomicReference<>();

    public SnapshotStore(Path directory, NetworkId network, Executor background, Consumer<DiskReport> reports)
            throws IOException {
        PrivateFiles.createDirectory(directory);
        this.directory = directory;
        this.network = network;
        this.background = background;
        this.reports = reports;
        for (Path unfinished : named("*" + SUFFIX + UNFINISHED)) {
            Files.delete(unfinished);
        }
    }

    /** Writes this state soon, on another thread. */
    public void write(Snapshot snapshot) {
        if (pending.getAndSet(snapshot) == null) {
            try {
                background.execute(this::writePending);
            } catch (RejectedExecutionException e) {
                reports.accept(new DiskReport(
                        DiskReport.Kind.WRITE_FAILED,
                        directory,
                        "snapshots are no longer written in the background; this one is written at close"));
            }
        }
    }

    /** Writes the pending snapshot, if there is one; returns when no write is under way any more. */
    public synchronized void writePending() {
        Snapshot snapshot = pending.getAndSet(null);
        if (snapshot == null) {
            return;
        }
        Path file = directory.resolve(name(snapshot));
        Path fresh = file.resolveSibling(file.getFileName() + UNFINISHED);
        try {
            PrivateFiles.deletingOnFailure(fresh, () -> {
                SnapshotFile.write(fresh, network, snapshot);
                PrivateFiles.replace(fresh, file);
            });
            deleteOld(file);
        } catch (IOException e) {
            reports.accept(new DiskReport(
                    DiskReport.Kind.WRITE_FAILED,
                    file,
                    "the snapshot could not be written, a restart will take longer: " + e.getMessage()));
        }
    }

    /** Drops the pending snapshot, if there is one; returns when no write is under way any more. */
    public synchronized void dropPending() {
        pending.set(null);
    }

    /**
     * The newest intact state that matches these headers.
     *
     * @param headers of all blocks in the log that are not frozen
     */
    public Optional<Snapshot> newest(List<BlockHeader> headers, FrozenChain frozen) throws IOException {
        for (Path file : newestFirst()) {
            Optional<Snapshot> snapshot = read(file);
            if (snapshot.isPresent() && fits(snapshot.get(), headers, frozen)) {
                return snapshot;
            }
            if (snapshot.isPresent()) {
                ignore(file, "its block is not in the block log, or does not match");
            }
        }
        return Optional.empty();
    }

    private Optional<Snapshot> read(Path file) {
        try {
            return Optional.of(SnapshotFile.read(file, network));
        } catch (MalformedException e) {
            ignore(file, e.getMessage());
        } catch (EOFException e) {
            ignore(file, "it is truncated");
        } catch (IOException e) {
            ignore(file, e.getMessage());
        }
        return Optional.empty();
    }

    private void ignore(Path file, @Nullable String why) {
        reports.accept(new DiskReport(DiskReport.Kind.IGNORED, file, "the snapshot is not used: " + why));
    }

    /** The header of the block contains the state root; the headers of its children contain the history root. */
    private static boolean fits(Snapshot snapshot, List<BlockHeader> headers, FrozenChain frozen) {
        long height = snapshot.height().value();
        Stream<BlockHeader> old = Stream.of(height, height + 1)
                .flatMap(at -> frozen.at(at).stream())
                .map(FrozenBlock::header);
        List<BlockHeader> near = Stream.concat(headers.stream(), old).toList();
        boolean isKnown = near.stream()
                .filter(header -> header.id().equals(snapshot.block()))
                .anyMatch(header -> header.height().equals(snapshot.height())
                        && header.stateRoot().equals(snapshot.state().root()));
        Hash historyRoot = snapshot.history().root();
        return isKnown
                && snapshot.history().size() == height + 1
                && near.stream()
                        .filter(header -> header.parent().equals(snapshot.block()))
                        .allMatch(header -> header.historyRoot().equals(historyRoot));
    }

    /** Also deletes those above the written one: they are of a branch that the best chain has left. */
    private void deleteOld(Path written) throws IOException {
        List<Path> files = newestFirst();
        while (files.indexOf(written) > 0) {
            Files.delete(files.remove(0));
        }
        for (Path old : files.subList(Math.min(KEPT, files.size()), files.size())) {
            Files.delete(old);
        }
    }

    /** Names begin with the height, zero-padded. */
    private List<Path> newestFirst() throws IOException {
        List<Path> files = named("*" + SUFFIX);
        files.sort(Comparator.comparing((Path file) -> file.getFileName().toString())
                .reversed());
        return files;
    }

    private List<Path> named(String pattern) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, pattern)) {
            found.forEach(files::add);
        }
        return files;
    }

    private static String name(Snapshot snapshot) {
        return String.format(
                Locale.ROOT,
                "%012d-%s%s",
                snapshot.height().value(),
                snapshot.block().hex().substring(0, 16),
                SUFFIX);
    }
}
