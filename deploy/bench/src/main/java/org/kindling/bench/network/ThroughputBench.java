package org.kindling.bench.network;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.BlocksAnswer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.bench.Rounding;
import org.kindling.bench.cpu.SignatureBench;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.Hash;

/**
 * Measures how many payments per second become final on all validators, each a process of its own on this machine, and
 * how long that takes.
 *
 * <p>Payments are signed before the time starts. Every peer verifies every signature, so the limit is the number of
 * signatures that all cores verify per second, divided by the number of peers.
 */
public final class ThroughputBench {
    private static final long POLL_MILLIS = 250;
    private static final int HEADERS_MAX = 100;
    private static final int SAMPLES = 500;
    private static final Duration STALL = Duration.ofMinutes(2);
    /** The first part of the payments, in which the JVMs still compile the code; the others wait for its end. */
    private static final double WARM_UP = 0.25;

    private final Load load;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();
    private final AtomicInteger accepted = new AtomicInteger();
    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();

    /** @param ratePerSecond payments offered per second; 0 for as many as the peers accept */
    public record Load(int peers, int accounts, int transactions, int ratePerSecond, Duration slot) {}

    /** @param directory directory for the data of all peers; not deleted */
    public ThroughputBench(Load load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = new DistinctMessages(progress);
    }

    /** Time and CPU time since the start of the payments. */
    private record Expense(double seconds, double cpuMillis) {
        Expense minus(Expense other) {
            return new Expense(seconds - other.seconds, cpuMillis - other.cpuMillis);
        }
    }

    /** The first part of the payments, and when they were final. */
    private record WarmUp(long payments, Instant end, Expense expense) {}

    /** A payment whose way to finality is timed. */
    private record Sample(Hash payment, Instant sentAt) {}

    /**
     * The figures.
     *
     * @param refusedAtFirst attempts for which a peer had no room
     */
    public record Result(
            int peers,
            int accounts,
            int transactions,
            long slotMillis,
            double seconds,
            long submittedPerSecond,
            int refusedAtFirst,
            @JsonInline Rates rates,
            Map<String, Double> cpuMillisByPart,
            @JsonInline Optional<Delays> delays,
            Optional<Warm> afterWarmUp) {}

    /** Payments that became final, against the time and the signature checks that they took. */
    public record Rates(
            long finalPerSecond,
            double cpuMillisPerTransactionAndPeer,
            long signatureLimitPerSecond,
            double shareOfLimit) {}

    /** From the submission of a payment until it was final on the first peer. */
    public record Delays(long millisToFinalMedian, long millisToFinalP99) {}

    /** The figures without the first part of the payments. */
    public record Warm(@JsonInline Rates rates, @JsonInline Optional<Delays> delays) {}

    public Result run() {
        double raw = new SignatureBench(Duration.ofMillis(500), 5)
                .rawPerSecond(Runtime.getRuntime().availableProcessors());
        LocalNetworkBuilder settings = LocalNetwork.builder(directory)
                .peers(load.peers())
                .accounts(load.accounts())
                .slot(load.slot());
        return BenchNetwork.measure(settings, progress, network -> {
            for (LocalPeer peer : network.peers()) {
                Await.until("the first final blocks", STALL, () -> finalHeight(peer) >= 2);
            }
            progress.accept("signing " + load.transactions() + " payments of " + load.accounts() + " accounts");
            try (PaymentLoad payments = new PaymentLoad(network, load.accounts(), Optional.empty(), this::sample)) {
                payments.signInAdvance(load.transactions());
                return measure(network, payments, raw);
            }
        });
    }

    private void sample(PaymentLoad.Attempt attempt) {
        if (attempt.answer().isAccepted()
                && accepted.incrementAndGet() % Math.max(1, load.transactions() / SAMPLES) == 0) {
            samples.add(new Sample(attempt.payment().id(), attempt.sentAt()));
        }
    }

    private Result measure(LocalNetwork network, PaymentLoad payments, double raw) {
        Duration cpuBefore = cpuTime(network);
        WorkByPart workBefore = WorkByPart.of(processIds(network));
        long start = System.nanoTime();
        long first = payments.start(PaymentLoad.Pace.toAll(network, load.ratePerSecond()), WARM_UP);
        // Stays 0 if the last payments are final before their answers arrive.
        double submitSeconds = 0;
        @Nullable WarmUp warmUp = null;
        long[] done = new long[load.peers()];
        long[] heights = new long[load.peers()];
        long lastChange = start;
        while (least(done) < load.transactions()) {
            stopper.pause(POLL_MILLIS);
            payments.requireNoRefusal();
            long before = Arrays.stream(done).sum();
            for (int peer = 0; peer < load.peers(); peer++) {
                done[peer] += newlyFinal(network.peer(peer), heights);
            }
            long now = System.nanoTime();
            if (submitSeconds == 0 && payments.accepted() == load.transactions()) {
                submitSeconds = (now - start) / 1e9;
            }
            if (warmUp == null && least(done) >= first) {
                warmUp = new WarmUp(least(done), Instant.now(), expense(network, start, cpuBefore));
                progress.accept(warmUp.payments() + " payments are final");
                payments.sendRest();
            }
            lastChange = Arrays.stream(done).sum() > before ? now : lastChange;
            if (now - lastChange > STALL.toNanos()) {
                throw new StartFailed(
                        "no payment became final for " + STALL.toMinutes() + " minutes, after " + least(done));
            }
        }
        Expense all = expense(network, start, cpuBefore);
        Map<String, Double> byPart =
                WorkByPart.of(processIds(network)).since(workBefore, (double) load.transactions() * load.peers());
        return new Result(
                load.peers(),
                load.accounts(),
                load.transactions(),
                load.slot().toMillis(),
                Rounding.thousandths(all.seconds()),
                Math.round(load.transactions() / (submitSeconds > 0 ? submitSeconds : all.seconds())),
                payments.repeated(),
                rates(all, load.transactions(), raw),
                byPart,
                delays(network.peer(0), Instant.MIN),
                Optional.ofNullable(warmUp)
                        .filter(part -> part.payments() < load.transactions())
                        .map(part -> new Warm(
                                rates(all.minus(part.expense()), load.transactions() - part.payments(), raw),
                                delays(network.peer(0), part.end()))));
    }

    private static List<Long> processIds(LocalNetwork network) {
        return network.peers().stream().map(peer -> peer.process().pid()).toList();
    }

    private static Duration cpuTime(LocalNetwork network) {
        return network.peers().stream()
                .map(peer -> peer.process().info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static long least(long[] counts) {
        return Arrays.stream(counts).min().orElse(0);
    }

    private static Expense expense(LocalNetwork network, long start, Duration cpuBefore) {
        return new Expense(
                (System.nanoTime() - start) / 1e9,
                cpuTime(network).minus(cpuBefore).toMillis());
    }

    private static long finalHeight(LocalPeer peer) {
        return peer.read(PeerRoutes.FINALITY.at().with("count", 1))
                .map(finality -> finality.summary().finalised().height())
                .orElse(0L);
    }

    /** Payments in the blocks that have become final on this peer since the last call. */
    private static long newlyFinal(LocalPeer peer, long[] heights) {
        int number = peer.number();
        long last = finalHeight(peer);
        long found = 0;
        while (heights[number] < last) {
            long top = Math.min(last, heights[number] + HEADERS_MAX);
            Optional<BlocksAnswer> answer =
                    peer.read(PeerRoutes.BLOCKS.at().with("from", top).with("count", top - heights[number]));
            if (answer.isEmpty()) {
                return found;
            }
            found += answer.get().blocks().stream()
                    .mapToLong(block -> block.header().transactionCount())
                    .sum();
            heights[number] = top;
        }
        return found;
    }

    /** Of the payments submitted after this time; empty if none of them was timed. */
    private Optional<Delays> delays(LocalPeer peer, Instant after) {
        List<Double> millis = samples.stream()
                .filter(sample -> !sample.sentAt().isBefore(after))
                .flatMap(sample -> peer
                        .read(PeerRoutes.TRANSACTION.at(sample.payment().hex()))
                        .flatMap(TransactionAnswer::inclusion)
                        .flatMap(inclusion -> inclusion.finalityTime().finalAt())
                        .map(time ->
                                (double) Duration.between(sample.sentAt(), time).toMillis())
                        .stream())
                .toList();
        if (millis.isEmpty()) {
            return Optional.empty();
        }
        Distribution all = new Distribution(millis);
        return Optional.of(new Delays(Math.round(all.median()), Math.round(all.quantile(0.99))));
    }

    private Rates rates(Expense expense, long payments, double raw) {
        double rate = payments / expense.seconds();
        return new Rates(
                Math.round(rate),
                Rounding.thousandths(expense.cpuMillis() / payments / load.peers()),
                Math.round(raw / load.peers()),
                Rounding.thousandths(rate * load.peers() / raw));
    }
}
