package org.kindling.bench.file;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.file.FilesSummary;
import org.kindling.bench.ServerUse;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.FileProgress;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.club.files.DirectoryVolume;
import org.kindling.protocol.internal.Wait;

/**
 * Two validators of a private network. A client adds the files at the first; the time runs from the moment at which
 * that has one whole file, until the second has verified and synced all.
 */
final class KindlingPair implements Contender {
    private static final long POLL_MILLIS = 10;
    private static final Duration STATUS_PAUSE = Duration.ofSeconds(2);
    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration STALL_MAX = Duration.ofMinutes(2);

    private final FilesBench.Load load;
    private final List<Extras> extras = new ArrayList<>();

    /**
     * What only this pair measures.
     *
     * @param addSeconds to hash, record and upload all files
     */
    record Extras(double addSeconds, long idleBytes, long senderPeakBytes, long receiverPeakBytes) {}

    KindlingPair(FilesBench.Load load) {
        this.load = load;
    }

    /** One for each round so far. */
    List<Extras> extras() {
        return List.copyOf(extras);
    }

    @Override
    public Round copy(Path source, Path directory) throws IOException {
        try (LocalNetwork network = LocalNetwork.builder(directory)
                .name("bench")
                .peers(2)
                .membersOnly(true)
                .processes(true)
                .files(FileSettings.of(load.totalBytes()))
                .start()) {
            LocalPeer sender = network.peer(0);
            LocalPeer receiver = network.peer(1);
            Await.until(
                    "the link between the peers",
                    START_MAX,
                    () -> receiver.status().filter(status -> status.links() > 0).isPresent());
            long idleBytes = new ServerUse(receiver.process()).residentBytes();

            AtomicReference<Round.@Nullable Stopwatch> watch = new AtomicReference<>();
            FileProgress starter = (stage, done, total) -> {
                if (stage == FileProgress.Stage.UPLOADING && done >= load.fileBytes() && watch.get() == null) {
                    watch.set(new Round.Stopwatch(sender.process(), receiver.process()));
                }
            };
            KindlingClient client = sender.client();
            long startNanos = System.nanoTime();
            SharedFiles.Added added = client.files()
                    .withProgress(starter)
                    .add(client.fileSigner(network.wallet(0)), LocalFile.all(source));
            double addSeconds = (System.nanoTime() - startNanos) / 1e9;
            awaitAll(receiver, new ArrayDeque<>(added.files()));
            Round round = Objects.requireNonNull(watch.get()).stop();

            extras.add(new Extras(
                    addSeconds,
                    idleBytes,
                    new ServerUse(sender.process()).peakBytes(),
                    new ServerUse(receiver.process()).peakBytes()));
            return round;
        }
    }

    /** Watches the disk. Rationale: frequent requests for the status would take a tenth of the receiver's time. */
    private void awaitAll(LocalPeer receiver, Queue<FileAnswer> missing) throws IOException {
        Stopper interruption = new Stopper();
        long receivedBytes = 0;
        Wait stall = Wait.upTo(STALL_MAX);
        Wait quiet = Wait.upTo(STATUS_PAUSE);
        DirectoryVolume disk = new DirectoryVolume(receiver.directory());
        do {
            while (!missing.isEmpty() && disk.has(missing.element().entry().content())) {
                missing.remove();
            }
            if (!missing.isEmpty() && !quiet.isOver()) {
                continue;
            }
            quiet.renew();
            FilesSummary files = receiver.api().status().files().orElse(null);
            if (files != null && files.whole() == load.files()) {
                return;
            }
            if (files != null && files.problem().isPresent()) {
                throw new StartFailed("the second peer cannot store the files: "
                        + files.problem().get().words());
            }
            if (files != null && files.activity().receivedBytes() > receivedBytes) {
                receivedBytes = files.activity().receivedBytes();
                stall.renew();
            }
        } while (!stall.isOver() && !interruption.pause(POLL_MILLIS));
        throw new StartFailed(
                "the second peer has received only " + receivedBytes + " of " + load.totalBytes() + " bytes");
    }
}
