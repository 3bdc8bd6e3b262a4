package org.kindling.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.cpu.SignatureBench;
import org.kindling.localnet.compare.ProcessNetwork;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.scenario.measure.Distribution;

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
    private static final Duration STALL = Duration.ofMinutes(2);
    /** The first part of the payments, in which the JVMs still compile the code; the others wait for its end. */
    private static final double WARM_UP = 0.25;

    private final Load load;
    private final Path folder;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();

    /** @param ratePerSecond payments offered per second; 0 for as many as the peers accept */
    public record Load(int peers, int accounts, int transactions, int ratePerSecond, Duration slot) {}

    /** @param folder directory for the data of all peers; not deleted */
    public ThroughputBench(Load load, Path folder, Consumer<String> progress) {
        this.load = load;
        this.folder = folder;
        this.progress = progress;
    }

    /** Time and CPU time since the start of the payments. */
    private record Expense(double seconds, double cpuMillis) {
        Expense minus(Expense other) {
            return new Expense(seconds - other.seconds, cpuMillis - other.cpuMillis);
        }
    }

    /** The first part of the payments, and when they were final. */
    private record WarmUp(long payments, Instant end, Expense expense) {}

    public ObjectNode run() {
        double raw = new SignatureBench(Duration.ofMillis(500), 5)
                .rawPerSecond(Runtime.getRuntime().availableProcessors());
        try (ProcessNetwork network =
                new ProcessNetwork(folder, load.peers(), load.slot().toMillis(), load.accounts())) {
            network.start(new DistinctMessages(progress), stopper);
            awaitFinality(network);
            progress.accept("signing " + load.transactions() + " payments of " + load.accounts() + " accounts");
            PaymentLoad payments = new PaymentLoad(
                    network,
                    load.peers(),
                    load.accounts(),
                    load.transactions(),
                    load.ratePerSecond(),
                    new DistinctMessages(progress));
            return measure(network, payments, raw);
        }
    }

    private void awaitFinality(ProcessNetwork network) {
        for (int peer = 0; peer < load.peers(); peer++) {
            while (finalHeight(network, peer) < 2) {
                stopper.pause(POLL_MILLIS);
            }
        }
    }

    private ObjectNode measure(ProcessNetwork network, PaymentLoad payments, double raw) {
        Duration cpuBefore = network.cpuTime();
        WorkByPart workBefore = WorkByPart.of(network.processIds());
        long start = System.nanoTime();
        payments.start(WARM_UP);
        int first = payments.count(WARM_UP);
        double submitSeconds = 0;
        @Nullable WarmUp warmUp = null;
        long[] done = new long[load.peers()];
        long[] heights = new long[load.peers()];
        long lastChange = start;
        while (least(done) < load.transactions()) {
            stopper.pause(POLL_MILLIS);
            payments.failure().ifPresent(failure -> {
                throw failure;
            });
            long before = Arrays.stream(done).sum();
            for (int peer = 0; peer < load.peers(); peer++) {
                done[peer] += newlyFinal(network, peer, heights);
            }
            long now = System.nanoTime();
            if (submitSeconds == 0 && payments.submitted() == load.transactions()) {
                submitSeconds = (now - start) / 1e9;
            }
            if (warmUp == null && least(done) >= first) {
                warmUp = new WarmUp(least(done), Instant.now(), expense(network, start, cpuBefore));
                progress.accept(warmUp.payments() + " payments are final");
                payments.submitRest();
            }
            lastChange = Arrays.stream(done).sum() > before ? now : lastChange;
            if (now - lastChange > STALL.toNanos()) {
                throw new StartFailed(
                        "no payment became final for " + STALL.toMinutes() + " minutes, after " + least(done));
            }
        }
        Expense all = expense(network, start, cpuBefore);
        ObjectNode result = JsonNodeFactory.instance
                .objectNode()
                .put("peers", load.peers())
                .put("accounts", load.accounts())
                .put("transactions", load.transactions())
                .put("slotMillis", load.slot().toMillis())
                .put("seconds", round(all.seconds()))
                .put("submittedPerSecond", Math.round(load.transactions() / Math.max(submitSeconds, 1e-3)))
                .put("refusedAtFirst", payments.refused());
        addRates(result, all, load.transactions(), raw);
        result.set(
                "cpuMillisByPart",
                WorkByPart.of(network.processIds()).since(workBefore, (double) load.transactions() * load.peers()));
        addDelays(result, millisToFinal(network, payments.samples(), Instant.MIN));
        if (warmUp != null && warmUp.payments() < load.transactions()) {
            ObjectNode warm = result.putObject("afterWarmUp");
            addRates(warm, all.minus(warmUp.expense()), load.transactions() - warmUp.payments(), raw);
            addDelays(warm, millisToFinal(network, payments.samples(), warmUp.end()));
        }
        return result;
    }

    private static long least(long[] counts) {
        return Arrays.stream(counts).min().orElse(0);
    }

    private static Expense expense(ProcessNetwork network, long start, Duration cpuBefore) {
        return new Expense(
                (System.nanoTime() - start) / 1e9,
                network.cpuTime().minus(cpuBefore).toMillis());
    }

    private static long finalHeight(ProcessNetwork network, int peer) {
        return network.read(peer, "/v1/finality?count=1")
                .map(finality -> finality.path("final").path("height").asLong())
                .orElse(0L);
    }

    /** Payments in the blocks that have become final on this peer since the last call. */
    private static long newlyFinal(ProcessNetwork network, int peer, long[] heights) {
        long last = finalHeight(network, peer);
        long found = 0;
        while (heights[peer] < last) {
            long top = Math.min(last, heights[peer] + HEADERS_MAX);
            Optional<JsonNode> blocks =
                    network.read(peer, "/v1/blocks?from=" + top + "&count=" + (top - heights[peer]));
            if (blocks.isEmpty()) {
                return found;
            }
            for (JsonNode block : blocks.get().path("blocks")) {
                found += block.path("transactionCount").asLong();
            }
            heights[peer] = top;
        }
        return found;
    }

    /** Of the payments submitted after this time, in ascending order. */
    private static List<Long> millisToFinal(ProcessNetwork network, List<PaymentLoad.Sample> samples, Instant after) {
        List<Long> millis = new ArrayList<>();
        for (PaymentLoad.Sample sample : samples) {
            if (sample.submittedAt().isBefore(after)) {
                continue;
            }
            network.read(0, "/v1/txs/" + sample.transaction().id().hex())
                    .map(standing -> standing.path("finalAt").asText())
                    .filter(time -> !time.isEmpty())
                    .ifPresent(time -> millis.add(Duration.between(sample.submittedAt(), Instant.parse(time))
                            .toMillis()));
        }
        return millis.stream().sorted().toList();
    }

    private void addRates(ObjectNode result, Expense expense, long payments, double raw) {
        double rate = payments / expense.seconds();
        result.put("finalPerSecond", Math.round(rate))
                .put("cpuMillisPerTransactionAndPeer", round(expense.cpuMillis() / payments / load.peers()))
                .put("signatureLimitPerSecond", Math.round(raw / load.peers()))
                .put("shareOfLimit", round(rate * load.peers() / raw));
    }

    private static void addDelays(ObjectNode result, List<Long> millisToFinal) {
        if (!millisToFinal.isEmpty()) {
            Distribution all = Distribution.of(millisToFinal.stream().mapToDouble(Long::doubleValue));
            result.put("millisToFinalMedian", Math.round(all.median()))
                    .put("millisToFinalP99", Math.round(all.quantile(0.99)));
        }
    }

    private static double round(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
