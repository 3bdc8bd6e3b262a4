package org.kindling.bench.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.bench.Rounding;
import org.kindling.client.HistoryPage;
import org.kindling.client.HistoryQuery;
import org.kindling.client.PeerClient;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Leftovers;
import org.kindling.localnet.process.PeerProcess;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/**
 * Measures how long a client takes to read histories and single transactions from a chain of full blocks.
 *
 * <p>One account receives every fourth payment, another one every 128th. Each peer is a process with its own copy of
 * the chain, and is asked through its API, page by page.
 */
public final class HistoryBench {
    private static final String MAIN_CLASS = "org.kindling.cli.Main";
    private static final String BLOCKS = "blocks.log";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int PER_BLOCK = 4_500;
    private static final int BUSY_EVERY = 4;
    private static final int RARE_EVERY = 128;
    private static final int LOOKUPS = 50;
    private static final Address BUSY = address(1);
    private static final Address RARE = address(2);

    private final Plan plan;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * @param rounds how often each peer is read, in turn
     * @param other the script that starts another build of {@code kindling}
     */
    public record Plan(int transactions, int rounds, Optional<Path> other) {}

    /** @param directory directory for the data of all peers; not deleted */
    public HistoryBench(Plan plan, Path directory, Consumer<String> progress) {
        this.plan = plan;
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * Medians of the rounds.
     *
     * @param lookupMillis for one transaction by its id, in another block than the one before
     */
    public record Times(double busySeconds, double rareSeconds, double lookupMillis) {}

    /** The times of this build, divided by those of the other. */
    public record Shares(double busy, double rare, double lookup) {}

    /** The figures. */
    public record Result(
            int blocks, int busyLines, int rareLines, Times own, Optional<Times> other, Optional<Shares> ofOther) {}

    private static Address address(int number) {
        return new Address(Hash.sha256(new byte[] {(byte) number}).bytes().slice(0, Address.SIZE));
    }

    private static Optional<Address> recipient(int payment) {
        if (payment % BUSY_EVERY == 1) {
            return Optional.of(BUSY);
        }
        return payment % RARE_EVERY == 0 ? Optional.of(RARE) : Optional.empty();
    }

    public Result run() throws IOException {
        SignedChain chain =
                new SignedChain(plan.transactions(), PER_BLOCK, HistoryBench::recipient, System.currentTimeMillis());
        progress.accept("building " + chain.blocks() + " blocks of " + plan.transactions() + " signed transactions");
        chain.writeTo(directory.resolve("own"), progress);
        NetworkDirectory.writeSpecIfAbsent(directory, chain.spec());
        List<Subject> peers = new ArrayList<>();
        try {
            progress.accept("starting the peers, which build their indexes");
            if (plan.other().isPresent()) {
                peers.add(startOther(plan.other().get()));
            }
            Path own = directory.resolve("own");
            peers.add(0, new Subject(own, PeerProcess.start(MAIN_CLASS, own, arguments(own))));
            for (Subject peer : peers) {
                Await.until("the index in " + peer.data, TIMEOUT, () -> peer.hasIndexed(chain.blocks()));
            }
            return measure(chain, peers);
        } finally {
            peers.forEach(peer -> peer.process.close());
        }
    }

    private List<String> arguments(Path data) {
        return List.of(
                "peer",
                "--data",
                data.toString(),
                "--network",
                directory.toString(),
                "--listen",
                "127.0.0.1:0",
                "--no-map-port",
                "--no-punch");
    }

    private Subject startOther(Path launcher) throws IOException {
        Path data = directory.resolve("other");
        try (PeerFiles files = PeerFiles.open(data, report -> progress.accept(report.line()))) {
            files.nodeKey(new SecureRandom());
        }
        Files.copy(directory.resolve("own").resolve(BLOCKS), data.resolve(BLOCKS));
        List<String> command = new ArrayList<>(List.of(launcher.toAbsolutePath().toString()));
        command.addAll(arguments(data));
        ProcessBuilder program = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("peer.log").toFile());
        return new Subject(data, new PeerProcess(Leftovers.start(program)));
    }

    private Result measure(SignedChain chain, List<Subject> peers) throws IOException {
        Set<Read> answers = new HashSet<>();
        for (int round = 1; round <= plan.rounds(); round++) {
            progress.accept("round " + round + " of " + plan.rounds());
            for (Subject peer : peers) {
                answers.add(peer.read(chain.spec().addressPrefix()));
            }
        }
        if (answers.size() > 1) {
            throw new StartFailed("the histories differ between the peers, or between the rounds: " + answers);
        }
        Read read = answers.iterator().next();
        Times own = peers.get(0).medians();
        Optional<Times> other = peers.stream().skip(1).findFirst().map(Subject::medians);
        return new Result(
                chain.blocks(),
                read.busyLines(),
                read.rareLines(),
                own,
                other,
                other.map(its -> new Shares(
                        Rounding.hundredths(own.busySeconds() / its.busySeconds()),
                        Rounding.hundredths(own.rareSeconds() / its.rareSeconds()),
                        Rounding.hundredths(own.lookupMillis() / its.lookupMillis()))));
    }

    /** @param digest of ids and amounts */
    private record Read(int busyLines, int rareLines, long digest) {}

    /** One peer, and its times so far. */
    private static final class Subject {
        private final Path data;
        private final PeerProcess process;
        private final List<Times> rounds = new ArrayList<>();
        private long digest;

        Subject(Path data, PeerProcess process) {
            this.data = data;
            this.process = process;
        }

        boolean hasIndexed(long height) {
            try {
                if (!process.process().isAlive()) {
                    throw new StartFailed("a peer ended before it was ready:\n"
                            + Files.readString(data.resolve("peer.log")).strip());
                }
            } catch (IOException e) {
                throw new StartFailed("a peer ended before it was ready, and left no log", e);
            }
            return StartupBench.isReady(data.resolve(RunningPeer.API_FILE), height);
        }

        Read read(String prefix) throws IOException {
            PeerClient client = PeerClient.of(data);
            digest = 0;
            long start = System.nanoTime();
            List<Hash> busy = history(client, BUSY.text(prefix));
            long afterBusy = System.nanoTime();
            List<Hash> rare = history(client, RARE.text(prefix));
            long afterRare = System.nanoTime();
            for (int i = 0; i < LOOKUPS; i++) {
                Hash id = rare.get((int) ((long) i * rare.size() / LOOKUPS));
                if (client.transaction(id).isEmpty()) {
                    throw new StartFailed("a peer does not know " + id.hex());
                }
            }
            rounds.add(new Times(
                    (afterBusy - start) / 1e9,
                    (afterRare - afterBusy) / 1e9,
                    (System.nanoTime() - afterRare) / 1e6 / LOOKUPS));
            return new Read(busy.size(), rare.size(), digest);
        }

        private List<Hash> history(PeerClient client, String address) throws IOException {
            List<Hash> ids = new ArrayList<>();
            Optional<HistoryQuery> next = Optional.of(new HistoryQuery(
                    Optional.empty(), Optional.empty(), Optional.empty(), HistoryQuery.COUNT_MAX, Optional.empty()));
            while (next.isPresent()) {
                HistoryPage page = HistoryPage.read(client, address, next.get());
                for (HistoryAnswer.Line line : page.lines()) {
                    ids.add(line.id());
                    digest = 31 * digest + line.id().hashCode() + line.received();
                }
                next = page.next();
            }
            return ids;
        }

        Times medians() {
            return new Times(median(Times::busySeconds), median(Times::rareSeconds), median(Times::lookupMillis));
        }

        private double median(Function<Times, Double> figure) {
            return Rounding.thousandths(
                    new Distribution(rounds.stream().map(figure).toList()).median());
        }
    }
}
