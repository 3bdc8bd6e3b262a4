package org.kindling.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.localnet.compare.ProcessNetwork;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Payments of many accounts, submitted through the APIs of all peers in batches, as fast as the peers accept them or
 * at a fixed rate. Each connection has its own thread and its own accounts.
 */
final class PaymentLoad {
    private static final long RETRY_MILLIS = 250;
    /** At a fixed rate, the time between the requests of a connection, unless a whole batch is due. */
    private static final long PACE_MILLIS = 100;
    /** Connections to all peers together, unless there are more peers. */
    static final int CONNECTIONS = 4;
    /** Payments in one request. */
    static final int BATCH = 500;

    private static final int SAMPLES = 500;
    private static final Set<String> FULL = Set.of(
            Fault.TOO_MANY_PENDING.slug(),
            Fault.MEMPOOL_FULL.slug(),
            Fault.NONCE_TOO_FAR.slug(),
            Fault.NONCE_GAP.slug());
    private static final long FEE = 1;
    private static final Height EXPIRY = Height.of(500_000);

    private final ProcessNetwork network;
    private final int peers;
    private final int connections;
    private final int accounts;
    private final int transactions;
    private final int ratePerSecond;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();
    private final Map<Address, Integer> accountOf = new HashMap<>();
    private final List<List<Transaction>> payments;
    private final int sampleEvery;
    private final List<Sample> samples = new ArrayList<>();
    private final AtomicInteger submitted = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicReference<@Nullable StartFailed> failure = new AtomicReference<>();
    private volatile Part part = new Part(0, 0);

    /** The share of its payments that each connection may send now, and since when. */
    private record Part(double share, long startNanos) {}

    /** A payment whose way to finality is timed. */
    record Sample(Transaction transaction, Instant submittedAt) {}

    /**
     * Signs all payments.
     *
     * @param ratePerSecond of all peers together; 0 for as many as the peers accept
     */
    PaymentLoad(
            ProcessNetwork network,
            int peers,
            int accounts,
            int transactions,
            int ratePerSecond,
            Consumer<String> progress) {
        this.network = network;
        this.peers = peers;
        this.connections = peers * Math.max(1, CONNECTIONS / peers);
        this.accounts = accounts;
        this.transactions = transactions;
        this.ratePerSecond = ratePerSecond;
        this.progress = progress;
        this.sampleEvery = Math.max(1, transactions / SAMPLES);
        this.payments = payments();
    }

    private List<List<Transaction>> payments() {
        List<KeyPair> keys =
                IntStream.range(0, accounts).mapToObj(network::account).toList();
        for (int account = 0; account < accounts; account++) {
            accountOf.put(Address.of(keys.get(account).publicKey()), account);
        }
        NetworkSpec spec = network.spec();
        return IntStream.range(0, accounts)
                .parallel()
                .mapToObj(account -> payments(spec, keys, account))
                .toList();
    }

    /** The payments of one account, all to the next account. */
    private List<Transaction> payments(NetworkSpec spec, List<KeyPair> keys, int account) {
        KeyPair payer = keys.get(account);
        Payload payload = Payload.Transfer.to(
                Address.of(keys.get((account + 1) % accounts).publicKey()), Amount.of(1));
        int count = transactions / accounts + (account < transactions % accounts ? 1 : 0);
        return IntStream.range(0, count)
                .mapToObj(nonce -> new TransactionBody(
                                spec.id(), spec.branch(), payer.publicKey(), nonce, Amount.of(FEE), EXPIRY, payload)
                        .sign(payer))
                .toList();
    }

    /** Starts to submit this share of the payments; the others wait for {@link #submitRest}. */
    void start(double share) {
        part = new Part(share, System.nanoTime());
        for (int number = 0; number < connections; number++) {
            int connection = number;
            Thread thread = new Thread(() -> submitAll(connection), "payer-" + number);
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** The number of payments in this share. */
    int count(double share) {
        return IntStream.range(0, connections)
                .map(connection -> (int) (share * ofConnection(connection)))
                .sum();
    }

    void submitRest() {
        part = new Part(1, System.nanoTime());
    }

    private int ofConnection(int connection) {
        int count = 0;
        for (int account = connection; account < accounts; account += connections) {
            count += payments.get(account).size();
        }
        return count;
    }

    /** Payments that the peers have accepted. */
    int submitted() {
        return submitted.get();
    }

    /** Payments that a peer had no room for at first. */
    int refused() {
        return refused.get();
    }

    /** Why the payments ended early, if they did. */
    Optional<StartFailed> failure() {
        return Optional.ofNullable(failure.get());
    }

    List<Sample> samples() {
        synchronized (samples) {
            return List.copyOf(samples);
        }
    }

    private void submitAll(int connection) {
        try {
            submit(network.api(connection % peers).orElseThrow(), connection);
        } catch (StartFailed stopped) {
            failure.set(stopped);
        } catch (RuntimeException bug) {
            failure.set(new StartFailed("submitting payments failed: " + bug, bug));
        }
    }

    /** Submits the payments of every account of this connection in order of nonce. */
    private void submit(ApiClient api, int connection) {
        int[] next = new int[accounts];
        int all = ofConnection(connection);
        Part current = part;
        int accepted = 0;
        int acceptedBefore = 0;
        while (accepted < all) {
            if (!current.equals(part)) {
                current = part;
                acceptedBefore = accepted;
            }
            int due = Math.min((int) (current.share() * all) - accepted, due(current, accepted - acceptedBefore));
            if (due <= 0) {
                stopper.pause(PACE_MILLIS);
                continue;
            }
            List<Transaction> batch = batch(connection, next, due);
            Instant at = Instant.now();
            List<JsonNode> answers = submit(api, batch);
            int taken = 0;
            for (int i = 0; i < answers.size(); i++) {
                int account = accountOf.getOrDefault(batch.get(i).sender(), 0);
                if (isTaken(answers.get(i)) && batch.get(i).body().nonce() == next[account]) {
                    next[account]++;
                    taken++;
                    sample(batch.get(i), at);
                }
            }
            accepted += taken;
            if (taken < batch.size()) {
                refused.addAndGet(batch.size() - taken);
                stopper.pause(RETRY_MILLIS);
            } else if (due < BATCH) {
                stopper.pause(Math.max(
                        0, PACE_MILLIS - Duration.between(at, Instant.now()).toMillis()));
            }
        }
    }

    /** How many payments a connection is to send now, by the rate. */
    private int due(Part current, int accepted) {
        if (ratePerSecond == 0) {
            return BATCH;
        }
        double seconds = (System.nanoTime() - current.startNanos()) / 1e9;
        return (int) Math.max(0, Math.min(BATCH, seconds * ratePerSecond / connections - accepted));
    }

    private void sample(Transaction payment, Instant at) {
        if (submitted.incrementAndGet() % sampleEvery == 0) {
            synchronized (samples) {
                samples.add(new Sample(payment, at));
            }
        }
    }

    /** The next payments, the same number from each account. */
    private List<Transaction> batch(int connection, int[] next, int max) {
        List<Transaction> batch = new ArrayList<>();
        int left = 1;
        for (int ahead = 0; left > 0 && batch.size() < max; ahead++) {
            left = 0;
            for (int account = connection; account < accounts && batch.size() < max; account += connections) {
                if (next[account] + ahead < payments.get(account).size()) {
                    batch.add(payments.get(account).get(next[account] + ahead));
                    left++;
                }
            }
        }
        return batch;
    }

    /** Empty if the peer did not answer. */
    private List<JsonNode> submit(ApiClient peer, List<Transaction> batch) {
        try {
            return peer.submitAll(batch);
        } catch (IOException busy) {
            progress.accept("a peer did not answer: " + busy.getMessage());
            return List.of();
        }
    }

    /** Whether the peer has the payment; if not, it has too many of them at the moment. */
    private static boolean isTaken(JsonNode answer) {
        int status = answer.path("status").asInt();
        String fault = answer.path("fault").asText();
        if (status / 100 != 2 && status != 503 && !FULL.contains(fault)) {
            throw new StartFailed(
                    "a peer refused a payment: " + answer.path("detail").asText());
        }
        return status / 100 == 2;
    }
}
