package org.kindling.bench.club;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.api.PeerRoutes;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.status.IndexStatus;
import org.kindling.api.status.StatusAnswer;
import org.kindling.bench.ServerUse;
import org.kindling.client.PeerClient;
import org.kindling.client.PeerDirectory;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;

/** A process of {@code kindling peer} on loopback. */
record ClubPeer(PeerProcess running, Path data) implements AutoCloseable {
    /** The first start of a large club builds its index. */
    private static final Duration WAIT_MAX = Duration.ofHours(1);

    static ClubPeer start(Path data, String... options) throws IOException {
        Files.deleteIfExists(data.resolve(RunningPeer.API_FILE));
        List<String> arguments = new ArrayList<>(
                List.of("peer", "--data", data.toString(), "--listen=127.0.0.1:0", "--no-map-port", "--no-punch"));
        arguments.addAll(List.of(options));
        return new ClubPeer(PeerProcess.start("org.kindling.cli.Main", data, arguments), data);
    }

    PeerClient api() throws IOException {
        return PeerClient.of(
                TextFile.value(data.resolve(RunningPeer.API_FILE)),
                TextFile.value(data.resolve(PeerDirectory.TOKEN_FILE)));
    }

    double cpuSeconds() {
        return new ServerUse(running.process().toHandle()).cpu().toMillis() / 1e3;
    }

    /** Waits until it has the whole history in its index, and so many files. */
    void awaitAll(int files) {
        await(
                "the history and the files",
                status -> status.index().filter(IndexStatus::complete).isPresent()
                        && status.history()
                                .flatMap(StatusAnswer.History::snapshot)
                                .isEmpty()
                        && status.files().map(FilesSummary::whole).orElse(0) == files);
    }

    void await(String what, Predicate<StatusAnswer> condition) {
        Await.until(what, WAIT_MAX, () -> status().filter(condition).isPresent());
    }

    private Optional<StatusAnswer> status() {
        try {
            if (!running.process().isAlive()) {
                throw new StartFailed("a peer has ended: " + Files.readString(data.resolve("peer.log")));
            }
            return Optional.of(api().call(PeerRoutes.STATUS.at()));
        } catch (IOException | IllegalArgumentException notYet) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        running.close();
    }
}
