package org.kindling.bench.network;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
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

    private static final double PACED_SHARE = 0.8;

    private final Load load;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();
    private final AtomicInteger accepted = new AtomicInteger();
    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
    /** The payments in each final block of the first peer, in order. */
    private final List<Integer> blocks = new ArrayList<>();

    /**
     * @param ratePerSecond payments offered per second; 0 for as many as the peers accept
     * @param paced for how long four fifths of the measured rate are offered afterwards; zero for not at all
     */
    public record Load(int peers, int accounts, int transactions, int ratePerSecond, Duration slot, Duration paced) {}

    /** @param directory directory for the data of all peers; not deleted */
    public ThroughputBench(Load load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = new DistinctMessages(progress);
    }

    /** The counters at one moment; {@code payments} are final on all peers. */
    private record Reading(
            Instant time, long nanos, Duration cpu, WorkByPart work, long payments, int refused, int blocks) {}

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
            Optional<Warm> afterWarmUp,
            Optional<Paced> atFourFifths) {}

    /** Payments that became final, against the time and the signature checks that they took. */
    public record Rates(
            long finalPerSecond,
            double cpuMillisPerTransactionAndPeer,
            long signatureLimitPerSecond,
            double shareOfLimit) {}

    /** From the submission of a payment until it was final on the first peer. */
    public record Delays(long millisToFinalMedian, long millisToFinalP99) {}

    /** The figures without the first part of the payments. */
    public record Warm(
            @JsonInline Rates rates,
            Map<String, Double> cpuMillisByPart,
            int refusedAtFirst,
            @JsonInline Optional<Delays> delays,
            Blocks blocks) {}

    /** The figures at a fixed rate that the network has room for. */
    public record Paced(
            int offeredPerSecond,
            long submittedPerSecond,
            int transactions,
            int refusedAtFirst,
            @JsonInline Optional<Delays> delays,
            Blocks blocks) {}

    /** Payments in the blocks between the first and the last that have some: tenth percentile, median, ninetieth. */
    public record Blocks(int count, long paymentsP10, long paymentsMedian, long paymentsP90) {}

    public Result run() {
        double raw = new SignatureBench(Duration.ofMillis(500), 5)
                .rawPerSecond(Runtime.getRuntime().availableProcessors());
        LocalNetworkBuilder settings = LocalNetwork.builder(directory)
                .peers(load.peers())
                .accounts(load.accounts())
                .slot(load.slot())
                .latestRules(true);
        return BenchNetwork.measure(settings, progress, network -> {
            for (LocalPeer peer : network.peers()) {
                Await.until("the first final blocks", STALL, () -> finalHeight(peer) >= 2);
            }
            progress.accept("signing " + load.transactions() + " payments of " + load.accounts() + " accounts");
            try (PaymentLoad payments = new PaymentLoad(network, load.accounts(), Optional.empty(), this::sample)) {
                payments.signInAdvance(load.transactions());
                return new Run(network, payments, raw).measure();
            }
        });
    }

    private void sample(PaymentLoad.Attempt attempt) {
        if (attempt.answer().isAccepted()
                && accepted.incrementAndGet() % Math.max(1, load.transactions() / SAMPLES) == 0) {
            samples.add(new Sample(attempt.payment().id(), attempt.sentAt()));
        }
    }

    /** The payments on one network. */
    private final class Run {
        private final LocalNetwork network;
        private final PaymentLoad payments;
        private final double signaturesPerSecond;
        private final long[] done = new long[load.peers()];
        private final long[] heights = new long[load.peers()];

        Run(LocalNetwork network, PaymentLoad payments, double signaturesPerSecond) {
            this.network = network;
            this.payments = payments;
            this.signaturesPerSecond = signaturesPerSecond;
        }

        Result measure() {
            Reading start = read();
            awaitFinal(payments.start(PaymentLoad.Pace.toAll(network, load.ratePerSecond()), WARM_UP));
            Reading warm = read();
            progress.accept(warm.payments() + " payments are final");
            payments.sendRest();
            long submittedNanos = awaitFinal(load.transactions());
            Reading end = read();
            Optional<Warm> afterWarmUp = Optional.of(warm)
                    .filter(from -> from.payments() < end.payments())
                    .map(from -> new Warm(
                            rates(from, end),
                            byPart(from, end),
                            end.refused() - from.refused(),
                            delays(network.peer(0), from.time()),
                            blocksSince(from)));
            Rates rates = rates(start, end);
            return new Result(
                    load.peers(),
                    load.accounts(),
                    load.transactions(),
                    load.slot().toMillis(),
                    Rounding.thousandths((end.nanos() - start.nanos()) / 1e9),
                    Math.round(load.transactions() * 1e9 / (submittedNanos - start.nanos())),
                    end.refused(),
                    rates,
                    byPart(start, end),
                    delays(network.peer(0), start.time()),
                    afterWarmUp,
                    load.paced().isZero()
                            ? Optional.empty()
                            : Optional.of(paced(afterWarmUp.map(Warm::rates).orElse(rates))));
        }

        private Paced paced(Rates measured) {
            int rate = (int) Math.max(1, PACED_SHARE * measured.finalPerSecond());
            int count = Math.toIntExact(Math.max(1, rate * load.paced().toMillis() / 1_000));
            progress.accept("signing " + count + " payments to offer at " + rate + " a second");
            payments.signInAdvance(count);
            Reading start = read();
            payments.start(PaymentLoad.Pace.toAll(network, rate), 1);
            long submittedNanos = awaitFinal(start.payments() + count);
            return new Paced(
                    rate,
                    Math.round(count * 1e9 / (submittedNanos - start.nanos())),
                    count,
                    payments.repeated() - start.refused(),
                    delays(network.peer(0), start.time()),
                    blocksSince(start));
        }

        /** @return when all of them had been accepted, by {@link System#nanoTime} */
        private long awaitFinal(long count) {
            OptionalLong submittedNanos = OptionalLong.empty();
            long lastChange = System.nanoTime();
            while (least(done) < count) {
                stopper.pause(POLL_MILLIS);
                payments.requireNoRefusal();
                long before = Arrays.stream(done).sum();
                for (int peer = 0; peer < load.peers(); peer++) {
                    done[peer] += newlyFinal(network.peer(peer), heights);
                }
                long now = System.nanoTime();
                if (submittedNanos.isEmpty() && payments.accepted() >= count) {
                    submittedNanos = OptionalLong.of(now);
                }
                lastChange = Arrays.stream(done).sum() > before ? now : lastChange;
                if (now - lastChange > STALL.toNanos()) {
                    throw new StartFailed(
                            "no payment became final for " + STALL.toMinutes() + " minutes, after " + least(done));
                }
            }
            // The last payments may be final before their answers arrive.
            Await.until("the answers to the last payments", STALL, () -> payments.accepted() >= count);
            return submittedNanos.orElseGet(System::nanoTime);
        }

        private Reading read() {
            List<ProcessHandle> processes =
                    network.peers().stream().map(LocalPeer::process).toList();
            return new Reading(
                    Instant.now(),
                    System.nanoTime(),
                    processes.stream()
                            .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
                            .reduce(Duration.ZERO, Duration::plus),
                    WorkByPart.of(processes.stream().map(ProcessHandle::pid).toList()),
                    least(done),
                    payments.repeated(),
                    blocks.size());
        }

        private Rates rates(Reading from, Reading to) {
            double count = (double) (to.payments() - from.payments());
            double rate = count * 1e9 / (to.nanos() - from.nanos());
            return new Rates(
                    Math.round(rate),
                    Rounding.thousandths(to.cpu().minus(from.cpu()).toMillis() / count / load.peers()),
                    Math.round(signaturesPerSecond / load.peers()),
                    Rounding.thousandths(rate * load.peers() / signaturesPerSecond));
        }

        private Map<String, Double> byPart(Reading from, Reading to) {
            return to.work().since(from.work(), (double) (to.payments() - from.payments()) * load.peers());
        }
    }

    private Blocks blocksSince(Reading from) {
        List<Integer> sizes = new ArrayList<>(blocks.subList(from.blocks(), blocks.size()));
        while (sizes.size() > 1 && sizes.get(0) == 0) {
            sizes.removeFirst();
        }
        while (sizes.size() > 1 && sizes.getLast() == 0) {
            sizes.removeLast();
        }
        Distribution all = Distribution.of(
                sizes.isEmpty() ? DoubleStream.of(0) : sizes.stream().mapToDouble(Integer::doubleValue));
        return new Blocks(
                sizes.size(), Math.round(all.quantile(0.1)), Math.round(all.median()), Math.round(all.quantile(0.9)));
    }

    private static long least(long[] counts) {
        return Arrays.stream(counts).min().orElse(0);
    }

    private static long finalHeight(LocalPeer peer) {
        return peer.read(PeerRoutes.FINALITY.at().with("count", 1))
                .map(finality -> finality.summary().finalised().height())
                .orElse(0L);
    }

    /** Payments in the blocks that have become final on this peer since the last call. */
    private long newlyFinal(LocalPeer peer, long[] heights) {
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
            List<Integer> counts = new ArrayList<>(answer.get().blocks().stream()
                    .map(block -> block.header().transactionCount())
                    .toList());
            Collections.reverse(counts);
            found += counts.stream().mapToLong(Integer::longValue).sum();
            if (number == 0) {
                blocks.addAll(counts);
            }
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
}
