package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.event.EventDetails;
import org.kindling.bench.Rounding;
import org.kindling.bench.cpu.SignatureBench;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.load.Acceptance;
import org.kindling.localnet.load.Payer;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/**
 * Measures how long a payment, and a block of payments that all peers have already, take from the first peer to the
 * last one. Each peer is a process of its own on this machine.
 *
 * <p>A peer has an item when its event stream reports it, or when its API has accepted the payment. The time of an API
 * request in the same run tells what this machine needs for one exchange between two processes.
 *
 * <p>The warm-up is counted in slots. Rationale: a JVM compiles code that runs once per slot only after
 * about 250 of them, and until then its interpreter and compiler take a quarter of the time for a block.
 */
public final class PropagationBench {
    private static final long SLOT_STEP_MILLIS = 1_000;
    /** Time that a slot leaves for each payment of a block and each peer, in signature checks. */
    private static final double CHECKS_PER_PAYMENT = 0.5;

    private static final long POLL_MILLIS = 5;
    private static final long STATUS_MILLIS = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /** The accounts that a block changes. */
    private static final int ACCOUNTS = 400;
    /** The first accounts, which pay the others. */
    private static final int PAYERS = 100;

    private static final int WARM_UP = 500;
    private static final int WARM_UP_BLOCKS = 5;
    private static final int ROUNDS_MAX = 100;
    /** The share of the payments that a block needs to count as full. */
    private static final double FULL = 0.9;

    private final Load load;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();
    /** By the id of a payment or block: when each peer reported it. */
    private final Map<Hash, Map<Integer, Long>> arrivals = new ConcurrentHashMap<>();

    private final Map<Hash, Long> blockSizes = new ConcurrentHashMap<>();
    private final Map<Integer, KeyPair> keys = new HashMap<>();
    private int signed;
    /** The events that are timed at the moment: those of payments, then those of blocks. */
    private volatile String timedEvent = "";

    /**
     * @param payments payments that are timed, one after another
     * @param blockPayments payments that wait for each timed block
     * @param blocks blocks that are timed
     * @param warmUpSlots slots in which the peers get payments before anything is timed; 0 for no warm-up
     * @param slot empty for one that suits the machine
     */
    public record Load(
            int peers, int payments, int blockPayments, int blocks, int warmUpSlots, Optional<Duration> slot) {}

    /** @param directory directory for the data of all peers; not deleted */
    public PropagationBench(Load load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = new DistinctMessages(progress);
    }

    /** The figures. */
    public record Result(
            int peers,
            int payments,
            int blocks,
            long slotMillis,
            int warmUpSlots,
            long verificationsPerSecond,
            Quantiles paymentMillis,
            Quantiles blockMillis,
            Quantiles paymentsInBlock,
            Quantiles apiRequestMillis) {}

    public Result run() {
        double checksPerSecond = new SignatureBench(Duration.ofMillis(200), 5)
                .rawPerSecond(Runtime.getRuntime().availableProcessors());
        long slotMillis = load.slot().map(Duration::toMillis).orElseGet(() -> slotMillis(load, checksPerSecond));
        LocalNetworkBuilder settings = LocalNetwork.builder(directory)
                .peers(load.peers())
                .accounts(ACCOUNTS)
                .slot(Duration.ofMillis(slotMillis));
        return BenchNetwork.measure(settings, progress, network -> {
            listen(network, EventDetails.AcceptedTransaction.NAME);
            warmUp(network, slotMillis);
            progress.accept("timing " + load.payments() + " payments");
            List<Double> payments = payOneByOne(network, load.payments());
            arrivals.clear();
            listen(network, EventDetails.AcceptedBlock.NAME);
            List<Double> blocks = new ArrayList<>();
            List<Double> sizes = new ArrayList<>();
            int warmUpBlocks = load.warmUpSlots() == 0 ? 0 : WARM_UP_BLOCKS;
            for (int i = 0; i < warmUpBlocks; i++) {
                progress.accept("filling block " + (i + 1) + " of " + warmUpBlocks + " to warm up");
                fillBlock(network);
            }
            for (int i = 0; i < load.blocks(); i++) {
                progress.accept("filling block " + (i + 1) + " of " + load.blocks());
                Hash block = fillBlock(network);
                blocks.add(spreadMillis(block));
                sizes.add((double) blockSizes.getOrDefault(block, 0L));
            }
            stopper.stop();
            return new Result(
                    load.peers(),
                    load.payments(),
                    load.blocks(),
                    slotMillis,
                    load.warmUpSlots(),
                    Math.round(checksPerSecond),
                    Quantiles.of(payments),
                    Quantiles.of(blocks),
                    Quantiles.of(sizes),
                    Quantiles.of(apiRequests(network)));
        });
    }

    /** A slot in which a block is not late, on a machine that checks signatures this fast. */
    static long slotMillis(Load load, double checksPerSecond) {
        double millis = 1_000.0 * load.peers() * load.blockPayments() * CHECKS_PER_PAYMENT / checksPerSecond;
        return SLOT_STEP_MILLIS * (long) Math.ceil(millis / SLOT_STEP_MILLIS);
    }

    private void warmUp(LocalNetwork network, long slotMillis) {
        long startNanos = System.nanoTime();
        long slots = 0;
        while (slots < load.warmUpSlots()) {
            progress.accept("sending payments to warm up, slot " + slots + " of " + load.warmUpSlots());
            payOneByOne(network, WARM_UP);
            arrivals.clear();
            slots = (System.nanoTime() - startNanos) / 1_000_000 / slotMillis;
        }
    }

    /** Notes when each peer reports events of this name, until others are timed. */
    private void listen(LocalNetwork network, String event) {
        timedEvent = event;
        for (int number = 0; number < load.peers(); number++) {
            int peer = number;
            Thread thread = new Thread(() -> listen(network.peer(peer), event), "events-" + peer);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void listen(LocalPeer peer, String name) {
        try {
            peer.api().listen(List.of(name), event -> {
                boolean isOver = stopper.isStopped() || !name.equals(timedEvent);
                if (!isOver) {
                    long nanos = System.nanoTime();
                    note(event.details(), peer.number(), nanos);
                }
                return isOver;
            });
        } catch (IOException ended) {
            if (!stopper.isStopped() && name.equals(timedEvent)) {
                progress.accept("the event stream of a peer ended: " + ended.getMessage());
            }
        }
    }

    private void note(EventDetails event, int peer, long nanos) {
        if (event instanceof EventDetails.AcceptedTransaction accepted) {
            arrived(accepted.transaction(), peer, nanos);
        } else if (event instanceof EventDetails.AcceptedBlock accepted) {
            blockSizes.put(accepted.block(), (long) accepted.transactions());
            arrived(accepted.block(), peer, nanos);
        }
    }

    private void arrived(Hash id, int peer, long nanos) {
        arrivals.computeIfAbsent(id, any -> new ConcurrentHashMap<>()).putIfAbsent(peer, nanos);
    }

    private List<Double> payOneByOne(LocalNetwork network, int count) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Transaction payment = nextPayment(network);
            Hash id = payment.id();
            submit(network, i % load.peers(), List.of(payment));
            arrived(id, i % load.peers(), System.nanoTime());
            await("a payment to reach all peers", () -> hasReachedAll(id));
            millis.add(spreadMillis(id));
        }
        return millis;
    }

    /**
     * Submits payments until a block with nearly as many as asked for has reached all peers, and returns its id. Peers
     * make large blocks only after smaller ones have come in time.
     *
     * <p>The first payment of each payer comes last, right after a block. Rationale: the others wait for its nonce, so
     * they may take several slots to reach all peers.
     */
    private Hash fillBlock(LocalNetwork network) {
        for (int attempt = 0; attempt < ROUNDS_MAX; attempt++) {
            awaitWaiting(network, 0);
            List<Transaction> payments = Stream.generate(() -> nextPayment(network))
                    .limit(load.blockPayments())
                    .toList();
            int first = Math.min(PAYERS, payments.size());
            submitToAll(network, payments.subList(first, payments.size()));
            awaitWaiting(network, payments.size() - first);
            blockSizes.clear();
            await("the next block", () -> blockSizes.keySet().stream().anyMatch(this::hasReachedAll));
            blockSizes.clear();
            submit(network, attempt % load.peers(), payments.subList(0, first));
            boolean areKnown = areKnown(network, payments.size());
            // A peer that takes several blocks at once reports only the newest.
            await("the next block", STATUS_MILLIS, () -> largestBlock().isPresent() || isWaitingOnAll(network, 0));
            Optional<Hash> block =
                    largestBlock().filter(id -> blockSizes.getOrDefault(id, 0L) >= FULL * load.blockPayments());
            if (areKnown && block.isPresent()) {
                return block.get();
            }
        }
        throw new StartFailed("no block had " + load.blockPayments() + " payments; choose fewer with --block-payments");
    }

    /** Waits until all peers have this many payments; false if a block with payments came first. */
    private boolean areKnown(LocalNetwork network, int payments) {
        await(
                "payments to reach all peers",
                STATUS_MILLIS,
                () -> hasBlock() || isWaitingOnAll(network, payments) || isWaitingOnAll(network, 0));
        return !hasBlock();
    }

    private boolean hasBlock() {
        return blockSizes.values().stream().anyMatch(size -> size > 0);
    }

    private void awaitWaiting(LocalNetwork network, int payments) {
        await(payments + " payments to wait on all peers", STATUS_MILLIS, () -> isWaitingOnAll(network, payments));
    }

    private boolean isWaitingOnAll(LocalNetwork network, int payments) {
        return IntStream.range(0, load.peers())
                .allMatch(peer -> network.peer(peer)
                        .status()
                        .filter(status -> status.waiting() == payments)
                        .isPresent());
    }

    private Optional<Hash> largestBlock() {
        return blockSizes.entrySet().stream()
                .filter(block -> block.getValue() > 0 && hasReachedAll(block.getKey()))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** Submits an equal share of the payments to each peer. */
    private void submitToAll(LocalNetwork network, List<Transaction> payments) {
        int share = Math.min(PaymentLoad.BATCH, payments.size() / load.peers() + 1);
        for (int from = 0; from < payments.size(); from += share) {
            submit(
                    network,
                    from / share % load.peers(),
                    payments.subList(from, Math.min(payments.size(), from + share)));
        }
    }

    /** Submits the payments until the peer has room for all of them. */
    private void submit(LocalNetwork network, int peer, List<Transaction> payments) {
        await(
                "a peer to take payments",
                STATUS_MILLIS,
                () -> Acceptance.of(network.peer(peer), payments).stream().allMatch(Acceptance::isAccepted));
    }

    /** The payers pay in turn. */
    private Transaction nextPayment(LocalNetwork network) {
        int number = signed++;
        KeyPair payer = keys.computeIfAbsent(
                number % PAYERS, account -> network.wallet(account).key());
        KeyPair payee = keys.computeIfAbsent(
                PAYERS + number % (ACCOUNTS - PAYERS),
                account -> network.wallet(account).key());
        return Payer.sign(network.spec(), payer, number / PAYERS, Address.of(payee.publicKey()));
    }

    private boolean hasReachedAll(Hash id) {
        return arrivals.getOrDefault(id, Map.of()).size() == load.peers();
    }

    private double spreadMillis(Hash id) {
        List<Long> nanos =
                arrivals.getOrDefault(id, Map.of()).values().stream().sorted().toList();
        return (nanos.getLast() - nanos.get(0)) / 1e6;
    }

    private void await(String what, BooleanSupplier isDone) {
        await(what, POLL_MILLIS, isDone);
    }

    private void await(String what, long pollMillis, BooleanSupplier isDone) {
        Wait wait = Wait.upTo(TIMEOUT, Duration.ofMillis(pollMillis), Duration.ofMillis(pollMillis));
        while (!isDone.getAsBoolean()) {
            if (!wait.again()) {
                throw new StartFailed("gave up waiting for " + what);
            }
        }
    }

    private static List<Double> apiRequests(LocalNetwork network) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            long start = System.nanoTime();
            network.peer(0).read(PeerRoutes.LIVE.at());
            millis.add((System.nanoTime() - start) / 1e6);
        }
        return millis;
    }

    /** Of one figure. */
    public record Quantiles(double median, double p99) {
        static Quantiles of(List<Double> values) {
            Distribution all = new Distribution(values);
            return new Quantiles(Rounding.hundredths(all.median()), Rounding.hundredths(all.quantile(0.99)));
        }
    }
}
