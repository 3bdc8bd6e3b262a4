package org.kindling.bench.ledger;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.Jvm;
import org.kindling.bench.Rounding;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.NativeCode;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Compares a peer after many slots without finality with a healthy one that has as many blocks: the heap of the running
 * ledger, and the time and heap of a start. Each figure comes from a JVM of its own.
 *
 * @param starts number of starts of each peer
 * @param directory directory for the data of the peers; not deleted
 */
public record StallBench(int slots, int starts, Path directory, Consumer<String> progress) {
    /** Slots with finality before the stall. */
    private static final int HEALTHY_SLOTS = 300;

    private static final List<String> PEERS = List.of("healthy", "stalled");
    private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(30);
    private static final int COLLECTIONS = 4;
    private static final double MIB = 1 << 20;

    /** The figures. */
    public record Result(int blocks, Peer healthy, Peer stalled, Costs stalledToHealthy) {}

    /** The figures of one peer. */
    public record Peer(long slotsNotFinal, @JsonInline Costs costs) {}

    /** What a peer needs, or the ratios of two peers. */
    public record Costs(double runningHeapMiB, double startSeconds, double startCpuSeconds, double heapAfterStartMiB) {}

    public Result run() throws IOException {
        List<double[]> built = new ArrayList<>();
        for (String peer : PEERS) {
            progress.accept("building the ledger of the " + peer + " peer");
            built.add(figures(Build.class, peer, Integer.toString(slots), peer));
            progress.accept("first start, which also builds the index");
            figures(Start.class, peer);
        }
        progress.accept("starting the peers in turn");
        List<List<double[]>> runs = List.of(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < starts * PEERS.size(); i++) {
            runs.get(i % PEERS.size()).add(figures(Start.class, PEERS.get(i % PEERS.size())));
        }
        Peer healthy = peer(built.get(0), runs.get(0));
        Peer stalled = peer(built.get(1), runs.get(1));
        ToDoubleFunction<ToDoubleFunction<Costs>> ratio = figure ->
                Rounding.hundredths(figure.applyAsDouble(stalled.costs()) / figure.applyAsDouble(healthy.costs()));
        return new Result(
                HEALTHY_SLOTS + slots,
                healthy,
                stalled,
                new Costs(
                        ratio.applyAsDouble(Costs::runningHeapMiB),
                        ratio.applyAsDouble(Costs::startSeconds),
                        ratio.applyAsDouble(Costs::startCpuSeconds),
                        ratio.applyAsDouble(Costs::heapAfterStartMiB)));
    }

    private static Peer peer(double[] built, List<double[]> runs) {
        return new Peer(
                (long) built[0],
                new Costs(Rounding.hundredths(built[1]), median(runs, 0), median(runs, 1), median(runs, 2)));
    }

    /** Runs a program on the directory of a peer, and returns the numbers that it reports. */
    private double[] figures(Class<?> program, String peer, String... more) throws IOException {
        Path log = directory.resolve(peer + ".log");
        Path figures = directory.resolve(peer + ".figures");
        ProcessBuilder java = Jvm.of(program).redirectErrorStream(true).redirectOutput(log.toFile());
        java.command().addAll(1, NativeCode.loads() ? PeerProcess.COMPILER_OPTIONS : List.of());
        java.command().addAll(List.of(directory.resolve(peer).toString(), figures.toString()));
        java.command().addAll(List.of(more));
        if (Leftovers.start(java).onExit().join().exitValue() != 0) {
            throw new StartFailed("the " + peer + " peer failed: " + Files.readString(log));
        }
        return Files.readAllLines(figures).stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    private static void report(String file, double... figures) throws IOException {
        Files.write(
                Path.of(file), Arrays.stream(figures).mapToObj(Double::toString).toList());
    }

    /** Rationale: the serial collector leaves dead objects in place, except in every fourth full collection. */
    private static double liveMiB() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least / MIB;
    }

    private static double median(List<double[]> runs, int figure) {
        return Rounding.hundredths(
                Distribution.of(runs.stream().mapToDouble(run -> run[figure])).median());
    }

    /** Writes a ledger. Arguments: data directory, file for the figures, slots, kind of peer. */
    static final class Build {
        private Build() {}

        public static void main(String[] arguments) throws IOException {
            int slots = Integer.parseInt(arguments[2]);
            NetworkSpec spec = VotedChain.spec((long) HEALTHY_SLOTS + slots, System.currentTimeMillis());
            try (PeerFiles home = PeerFiles.open(Path.of(arguments[0]), report -> {})) {
                home.apiToken(new SecureRandom());
                home.nodeKey(new SecureRandom());
                try (Store store = home.store(spec, Runnable::run)) {
                    VotedChain chain = new VotedChain(spec, store);
                    chain.grow(HEALTHY_SLOTS, false);
                    chain.grow(slots, arguments[3].equals("stalled"));
                    double heapMiB = liveMiB(); // the chain is still in use
                    report(arguments[1], (double) chain.slotsNotFinal(), heapMiB);
                }
            }
        }
    }

    /** Starts a peer and stops it once its index has all blocks. Arguments: data directory, file for the figures. */
    static final class Start {
        private Start() {}

        public static void main(String[] arguments) throws IOException {
            Facilities facilities = Facilities.open();
            try {
                PeerNode peer = Await.result(
                        PeerNode.start(facilities, PeerOptions.in(Path.of(arguments[0]))), "the peer did not start");
                Height height = Await.result(peer.ask(PeerView::head), "the peer does not answer")
                        .height();
                double seconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
                double cpuSeconds = new ServerUse(ProcessHandle.current()).cpu().toMillis() / 1e3;
                Await.until(
                        "the index",
                        INDEX_TIMEOUT,
                        () -> Await.result(peer.askIndex(Index::height), "the index does not answer")
                                .equals(height));
                report(arguments[1], seconds, cpuSeconds, liveMiB());
                Await.result(peer.close(), "the peer did not stop");
            } finally {
                Await.result(facilities.close(), "the workers did not stop");
            }
        }
    }
}
