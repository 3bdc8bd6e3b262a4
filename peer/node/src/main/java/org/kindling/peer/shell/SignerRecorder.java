package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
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
import org.kindling.peer.shell.disk.store.SignerFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link SignerFile} of a running validator up to date. Runs on the event loop of the peer; the file is
 * written in the background.
 *
 * <p>Rationale for the interval: a backup that is younger than the record looks complete, and then the votes that other
 * peers send have to show what is missing.
 */
final class SignerRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(SignerRecorder.class);
    private static final long INTERVAL_MILLIS = 3_000;

    private final Vertx vertx;
    private final Executor disks;
    private final List<Path> files;
    private final Path directory;
    private final PeerView peer;
    private final long timer;
    private @Nullable LastSigned recorded;
    private final Set<Path> failing = ConcurrentHashMap.newKeySet();
    private Future<Void> writing = Future.succeededFuture();

    private SignerRecorder(Facilities facilities, List<Path> files, Path directory, PeerView peer) {
        this.vertx = facilities.vertx();
        this.disks = facilities.workers().disks();
        this.files = files;
        this.directory = directory.toAbsolutePath();
        this.peer = peer;
        this.timer = vertx.setPeriodic(INTERVAL_MILLIS, fired -> update());
    }

    /** Starts to record the signatures of this peer; empty if its options name no file. */
    static Optional<SignerRecorder> start(Facilities facilities, PeerOptions options, PeerView peer) {
        Optional<SignerRecorder> recorder = Optional.of(options.production().signerRecords())
                .filter(files -> !files.isEmpty())
                .map(files -> new SignerRecorder(facilities, files, options.directory(), peer));
        recorder.ifPresent(SignerRecorder::update);
        return recorder;
    }

    /** Keeps a record that this peer does not know, also during a take-over, which its operator may break off. */
    void update() {
        PeerView.OwnValidator own = peer.ownValidator();
        if (own.historyWait() != HistoryWait.NONE || own.signed().equals(recorded)) {
            return;
        }
        recorded = own.signed();
        Optional<LastSigned> slots = Optional.of(own.signed()).filter(signed -> !signed.equals(LastSigned.NOTHING));
        SignerFile record = new SignerFile(peer.network().hex(), peer.node().hex(), directory.toString(), slots);
        writing = writing.transform(before -> Future.fromCompletionStage(
                CompletableFuture.runAsync(() -> files.forEach(file -> write(record, file)), disks),
                vertx.getOrCreateContext()));
    }

    private void write(SignerFile record, Path file) {
        try {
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
