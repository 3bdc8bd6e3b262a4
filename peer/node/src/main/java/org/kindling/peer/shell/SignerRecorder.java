package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.HistoryWait;
import org.kindling.peer.shell.disk.store.BackupMark;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link SignerFile} of a running validator up to date. The disk writer records each vote before it is sent.
 * Until the first vote, a timer on the event loop updates the file in the background.
 *
 * <p>Rationale: if the record lagged, a copy of the data directory from that time would look complete, and without a
 * link its next vote would surround the forgotten ones.
 */
final class SignerRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(SignerRecorder.class);
    private static final long INTERVAL_MILLIS = 3_000;
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Executor disks;
    private final List<Path> files;
    private final Path directory;
    private final PeerView peer;
    private final String network;
    private final String node;
    private final long timer;
    private volatile boolean isVoting;
    private @Nullable LastSigned recorded;
    private final Set<Path> failing = ConcurrentHashMap.newKeySet();
    private Future<Void> writing = Future.succeededFuture();

    private SignerRecorder(Facilities facilities, List<Path> files, Path directory, PeerView peer) {
        this.vertx = facilities.vertx();
        this.disks = facilities.workers().disks();
        this.files = files;
        this.directory = directory.toAbsolutePath();
        this.peer = peer;
        this.network = peer.network().hex();
        this.node = peer.node().hex();
        this.timer = files.isEmpty() ? NO_TIMER : vertx.setPeriodic(INTERVAL_MILLIS, fired -> update());
    }

    /** Starts to record the signatures of this peer in the files that its options name, if any. */
    static SignerRecorder start(Facilities facilities, PeerOptions options, PeerView peer) {
        SignerRecorder recorder =
                new SignerRecorder(facilities, options.production().signerRecords(), options.directory(), peer);
        recorder.update();
        return recorder;
    }

    /** Keeps a record that this peer does not know, also during a take-over, which its operator may break off. */
    void update() {
        PeerView.OwnValidator own = peer.ownValidator();
        if (isVoting
                || files.isEmpty()
                || own.historyWait() != HistoryWait.NONE
                || own.signed().equals(recorded)) {
            return;
        }
        recorded = own.signed();
        writing = writing.transform(before -> Future.fromCompletionStage(
                CompletableFuture.runAsync(() -> writeUnlessVoting(own.signed()), disks), vertx.getOrCreateContext()));
    }

    /**
     * Blocks until the record is on disk. The data directory must have it already, or a crash looks like a restore.
     */
    synchronized void beforeVote(LastSigned signed) {
        if (!isVoting) {
            isVoting = true;
            removeBackupMark();
        }
        write(signed);
    }

    /** Rationale: in a later image of this directory, a used mark would be in the way of a new one. */
    private void removeBackupMark() {
        try {
            Files.deleteIfExists(BackupMark.in(directory).file());
        } catch (IOException e) {
            LOG.warn("cannot remove {} ({})", BackupMark.in(directory).file(), e.getMessage());
        }
    }

    private synchronized void writeUnlessVoting(LastSigned signed) {
        if (!isVoting) {
            write(signed);
        }
    }

    private void write(LastSigned signed) {
        Optional<LastSigned> slots = Optional.of(signed).filter(any -> !any.equals(LastSigned.NOTHING));
        SignerFile record = new SignerFile(network, node, directory.toString(), slots);
        files.forEach(file -> write(record, file));
    }

    private void write(SignerFile record, Path file) {
        try {
            if (!SignerFile.isWritable(file)
                    && (Files.exists(file) || files.stream().noneMatch(SignerFile::isWritable))) {
                throw new IOException("it is read-only");
            }
            record.write(file);
            failing.remove(file);
        } catch (IOException e) {
            if (!failing.add(file)) {
                return;
            }
            LOG.warn(
                    "cannot write {} ({}); without it a restored data directory may not be noticed",
                    file,
                    e.getMessage());
        }
    }

    /** Records the latest signatures. */
    Future<Void> stop() {
        cancel();
        update();
        return writing;
    }

    void cancel() {
        vertx.cancelTimer(timer);
    }
}
