package org.kindling.bench.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.kindling.api.PeerRoutes;
import org.kindling.bench.Jvm;
import org.kindling.bench.Rounding;
import org.kindling.client.PeerClient;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.internal.Wait;

/**
 * Measures how long a peer with a long ledger takes to start: after a clean stop and after {@code kill -9}. It is ready
 * when its API answers and its index has all blocks. The limit is the start of a JVM that does nothing.
 *
 * @param starts number of starts of each kind
 * @param directory directory for the data of the peer; not deleted
 */
public record StartupBench(int transactions, int starts, Path directory, Consumer<String> progress) {
    private static final String MAIN_CLASS = "org.kindling.cli.Main";
    private static final Duration POLL = Duration.ofMillis(10);

    /** The figures. */
    public record Result(
            int transactions,
            double emptyJvmSeconds,
            double firstStartSeconds,
            double afterCleanStopSeconds,
            double afterKillSeconds) {}

    public Result run() throws IOException {
        SignedChain chain = new SignedChain(transactions, System.currentTimeMillis());
        progress.accept("building " + chain.blocks() + " blocks of " + transactions + " signed transactions");
        chain.writeTo(data(), line -> progress.accept(line));
        NetworkDirectory.writeSpecIfAbsent(directory, chain.spec());
        progress.accept("first start, which also builds the index");
        List<Double> first = new ArrayList<>();
        PeerProcess running = start(chain.blocks(), first);
        List<Double> clean = new ArrayList<>();
        List<Double> killed = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            running.close();
            running = start(chain.blocks(), clean);
            running.process().destroyForcibly().onExit().join();
            running = start(chain.blocks(), killed);
        }
        running.close();
        return new Result(transactions, median(emptyJvm()), median(first), median(clean), median(killed));
    }

    private Path data() {
        return directory.resolve("peer");
    }

    /** Starts the peer, and adds the seconds until it is ready. */
    private PeerProcess start(long height, List<Double> seconds) throws IOException {
        Path url = data().resolve(RunningPeer.API_FILE);
        Files.deleteIfExists(url);
        long startNanos = System.nanoTime();
        PeerProcess peer = PeerProcess.start(
                MAIN_CLASS, data(), List.of("peer", "--data", data().toString(), "--network", directory.toString()));
        while (!Files.exists(url) || !isReady(url, height)) {
            if (!peer.process().isAlive()) {
                throw new StartFailed("the peer ended before it was ready; its log is " + data().resolve("peer.log"));
            }
            Wait.pause(POLL);
        }
        seconds.add((System.nanoTime() - startNanos) / 1e9);
        return peer;
    }

    static boolean isReady(Path url, long height) {
        try {
            return PeerClient.of(TextFile.value(url), "")
                    .call(PeerRoutes.STATUS.at())
                    .index()
                    .filter(index -> index.height() >= height)
                    .isPresent();
        } catch (IOException | IllegalArgumentException notYet) {
            return false;
        }
    }

    private List<Double> emptyJvm() {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            long startNanos = System.nanoTime();
            try {
                Jvm.empty()
                        .redirectInput(ProcessBuilder.Redirect.from(
                                directory.resolve(NetworkDirectory.SPEC_FILE).toFile()))
                        .start()
                        .onExit()
                        .join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            seconds.add((System.nanoTime() - startNanos) / 1e9);
        }
        return seconds;
    }

    private static double median(List<Double> seconds) {
        return Rounding.hundredths(new Distribution(seconds).median());
    }
}
