package org.kindling.bench.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.kindling.bench.Rounding;
import org.kindling.bench.ServerUse;
import org.kindling.bench.cpu.SignatureBench;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.NotReady;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Height;

/**
 * Measures how many transactions per second a new peer synchronises from another peer.
 *
 * <p>The new peer downloads the chain over TLS on loopback, verifies every signature and writes everything to disk.
 * Both peers run in this process and share its cores. The time measured starts before the new peer does and ends when
 * it reaches the tip.
 */
public final class SyncBench {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final int CORES = 2;
    private static final String BLOCKS = "blocks.log";

    private final int transactions;
    private final int sources;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * @param sources number of peers that have the chain
     * @param directory directory for the data of all peers; not deleted
     * @param progress receives progress messages
     */
    public SyncBench(int transactions, int sources, Path directory, Consumer<String> progress) {
        this.transactions = transactions;
        this.sources = sources;
        this.directory = directory;
        this.progress = progress;
    }

    /** The figures. */
    public record Result(
            int transactions,
            long blocks,
            int sources,
            double seconds,
            long transactionsPerSecond,
            long rawVerificationsPerSecondOnTwoCores,
            double shareOfTwoCores,
            String verdict,
            double coresBusy) {
        public boolean isOk() {
            return verdict.equals("ok");
        }
    }

    public Result run() throws IOException {
        SignedChain chain = new SignedChain(transactions, System.currentTimeMillis());
        progress.accept("building " + chain.blocks() + " blocks of " + transactions + " signed transactions");
        chain.writeTo(server(0), progress);
        for (int source = 1; source < sources; source++) {
            try (PeerFiles other = PeerFiles.open(server(source), report -> progress.accept(report.line()))) {
                other.nodeKey(new SecureRandom());
            }
            Files.copy(server(0).resolve(BLOCKS), server(source).resolve(BLOCKS));
        }
        double raw = new SignatureBench(Duration.ofMillis(500), 5).rawPerSecond(CORES);
        Facilities facilities = Facilities.open();
        try {
            return measure(chain, facilities, raw);
        } finally {
            Await.result(facilities.close(), "the workers did not stop");
        }
    }

    private Result measure(SignedChain chain, Facilities facilities, double raw) {
        List<PeerNode> servers = new ArrayList<>();
        for (int source = 0; source < sources; source++) {
            PeerNode server = start(facilities, PeerOptions.in(server(source)).of(chain.spec()));
            servers.add(server);
            progress.accept(
                    "a serving peer is at height " + head(server).height().value());
            awaitIndex(server);
        }
        ServerUse use = new ServerUse(ProcessHandle.current());
        Duration usedBefore = use.cpu();
        long start = System.nanoTime();
        PeerNode fresh = start(
                facilities,
                PeerOptions.in(directory.resolve("fresh"))
                        .of(chain.spec())
                        .knowing(servers.stream()
                                .map(server -> new Door(server.node(), server.endpoint()))
                                .toList()));
        boolean hasSynced = awaitTip(fresh, chain.tip().id());
        double seconds = (System.nanoTime() - start) / 1e9;
        double coresBusy = use.cpu().minus(usedBefore).toNanos() / 1e9 / seconds;
        boolean isEqual =
                hasSynced && head(fresh).stateRoot().equals(head(servers.get(0)).stateRoot());
        Result result = result(chain, seconds, raw, isEqual, coresBusy);
        Await.result(fresh.close(), "the fresh peer did not stop");
        servers.forEach(server -> Await.result(server.close(), "a serving peer did not stop"));
        return result;
    }

    private Path server(int number) {
        return directory.resolve("server-" + number);
    }

    private static PeerNode start(Facilities facilities, PeerOptions options) {
        return Await.result(
                PeerNode.start(facilities, options), "the peer in " + options.directory() + " did not start");
    }

    /** The serving peer of a real network has indexed its blocks long ago. */
    private static void awaitIndex(PeerNode server) {
        Height tip = head(server).height();
        Await.until(
                "the index of the serving peer",
                TIMEOUT,
                () -> Await.result(server.askIndex(Index::height), "the index does not answer")
                        .equals(tip),
                NotReady::new);
    }

    /** Waits for the event that the peer has reached the tip, rather than polling. */
    private static boolean awaitTip(PeerNode peer, Hash tip) {
        CountDownLatch reached = new CountDownLatch(1);
        peer.listen(fact -> {
            if (fact instanceof Fact.TipChanged changed && changed.block().equals(tip)) {
                reached.countDown();
            }
        });
        if (head(peer).block().equals(tip)) {
            return true;
        }
        try {
            return reached.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted while a peer was synchronising", e);
        }
    }

    private static PeerView.Head head(PeerNode peer) {
        return Await.result(peer.ask(PeerView::head), "the peer does not report its height");
    }

    private Result result(SignedChain chain, double seconds, double raw, boolean isEqual, double coresBusy) {
        double rate = transactions / seconds;
        return new Result(
                transactions,
                chain.blocks(),
                sources,
                Rounding.hundredths(seconds),
                Math.round(rate),
                Math.round(raw),
                Rounding.thousandths(rate / raw),
                isEqual ? "ok" : "the new peer did not reach the same state",
                Rounding.hundredths(coresBusy));
    }
}
