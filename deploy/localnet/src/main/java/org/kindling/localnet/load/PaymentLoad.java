package org.kindling.localnet.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.load.Acceptance.Kind;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * Payments of development accounts, each to the next account, through the APIs of the peers of a local network.
 *
 * <p>A load is used in one of two ways. {@link #start} sends a stream, and repeats each payment until a peer has
 * accepted it. {@link #payOnce} makes one attempt, as a member does, so that failures can be counted.
 */
public final class PaymentLoad implements AutoCloseable {
    /** Payments in one request. */
    public static final int BATCH = 500;

    /** Connections to all peers together in a benchmark, unless there are more peers. */
    public static final int CONNECTIONS = 4;

    private static final long RETRY_MILLIS = 250;

    /** At a fixed rate, the time between the requests of a connection, unless a whole batch is due. */
    private static final long PACE_MILLIS = 100;

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    /** Follows the payments; called on any thread. */
    public interface Listener {
        /** Called before the request, because the payment may be in a block before the answer arrives. */
        default void sending(Transaction payment) {}

        void answered(Attempt attempt);

        /** No payment was signed, because the peer of the payer did not tell its nonce. */
        default void unreachable() {}
    }

    /** One submission of a payment. In a stream, each payment has one attempt that is accepted. */
    public record Attempt(int account, Transaction payment, Instant sentAt, Acceptance answer) {}

    /**
     * How a stream is sent. Each connection has its own thread and its own accounts.
     *
     * @param ratePerSecond of all connections together; 0 for as many as the peers accept
     * @param peers the peer for the next request of a connection
     */
    public record Pace(int connections, int ratePerSecond, IntFunction<LocalPeer> peers) {
        /** The same number of connections to each peer. */
        public static Pace toAll(LocalNetwork network, int ratePerSecond) {
            int peers = network.founders();
            return new Pace(
                    peers * Math.max(1, CONNECTIONS / peers),
                    ratePerSecond,
                    connection -> network.peer(connection % peers));
        }
    }

    /** The share of its payments that each connection may send now, and since when. */
    private record Part(double share, long startNanos) {}

    private final NetworkSpec spec;
    private final Listener listener;
    private final List<Payer> payers = new ArrayList<>();

    /** A thread for each request that waits. After {@link #close}, further payments are dropped. */
    private final ExecutorService workers = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Daemons.named("payer"),
            new ThreadPoolExecutor.DiscardPolicy());

    private final Stopper stopper = new Stopper();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final Set<Integer> paying = ConcurrentHashMap.newKeySet();
    private final Set<Integer> withKnownNonce = ConcurrentHashMap.newKeySet();
    private volatile @Nullable StartFailed failure;
    private volatile Part part = new Part(0, 0);
    private volatile boolean isSignedInAdvance;
    private int turn;

    /**
     * @param accounts the first ones of the network
     * @param random chooses fees and amounts; without it both are 1
     */
    public PaymentLoad(LocalNetwork network, int accounts, Optional<SplittableRandom> random, Listener listener) {
        this.spec = network.spec();
        this.listener = listener;
        List<Wallet> wallets =
                IntStream.range(0, accounts).mapToObj(network::wallet).toList();
        for (int account = 0; account < accounts; account++) {
            Address payee = wallets.get((account + 1) % accounts).address();
            payers.add(new Payer(spec, wallets.get(account).key(), payee, random.map(SplittableRandom::split)));
        }
    }

    // ------------------------------------------------------------------ a stream

    /** Signs this many payments on all cores; the stream then ends after them. */
    public void signInAdvance(int payments) {
        isSignedInAdvance = true;
        IntStream.range(0, payers.size()).parallel().forEach(account -> {
            int count = payments / payers.size() + (account < payments % payers.size() ? 1 : 0);
            if (count > 0) {
                payers.get(account).payment(count - 1);
            }
        });
    }

    /**
     * Starts the stream, from accounts that have not paid before.
     *
     * @param share of the payments that were signed in advance; the others wait for {@link #sendRest}
     * @return the number of payments in this share
     */
    public long start(Pace pace, double share) {
        part = new Part(share, System.nanoTime());
        long count = 0;
        for (int connection = 0; connection < pace.connections(); connection++) {
            int number = connection;
            List<Integer> own = IntStream.iterate(
                            number, account -> account < payers.size(), account -> account + pace.connections())
                    .boxed()
                    .toList();
            int all = isSignedInAdvance
                    ? own.stream()
                            .mapToInt(account -> payers.get(account).waiting())
                            .sum()
                    : Integer.MAX_VALUE;
            count += (int) (share * all);
            workers.execute(() -> {
                try {
                    stream(pace, number, new ArrayList<>(own), all);
                } catch (RuntimeException bug) {
                    failure = new StartFailed("submitting payments failed: " + bug, bug);
                }
            });
        }
        return count;
    }

    public void sendRest() {
        part = new Part(1, System.nanoTime());
    }

    private void stream(Pace pace, int connection, List<Integer> accounts, int all) {
        Part current = part;
        int sent = 0;
        int sentBefore = 0;
        while (sent < all && !stopper.isStopped()) {
            if (!current.equals(part)) {
                current = part;
                sentBefore = sent;
            }
            int due = Math.min((int) (current.share() * all) - sent, due(pace, current, sent - sentBefore));
            long startNanos = System.nanoTime();
            int taken = due <= 0 ? 0 : offer(pace.peers().apply(connection), accounts, due, true);
            Collections.rotate(accounts, -taken);
            sent += taken;
            if (taken < due) {
                repeated.addAndGet(due - taken);
                stopper.pause(RETRY_MILLIS);
            } else if (due < BATCH) {
                stopper.pause(PACE_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            }
        }
    }

    /** How many payments a connection is to send now, by the rate. */
    private static int due(Pace pace, Part current, int sent) {
        double seconds = (System.nanoTime() - current.startNanos()) / 1e9;
        return pace.ratePerSecond() == 0
                ? BATCH
                : (int) Math.min(BATCH, seconds * pace.ratePerSecond() / pace.connections() - sent);
    }

    /** Payments that the peers have accepted. */
    public int accepted() {
        return accepted.get();
    }

    /** Attempts of the stream that had to be repeated. */
    public int repeated() {
        return repeated.get();
    }

    /** Fails if a peer has refused a payment of the stream for a reason that does not pass. */
    public void requireNoRefusal() {
        StartFailed known = failure;
        if (known != null) {
            throw known;
        }
    }

    // ------------------------------------------------------------------ single attempts

    /**
     * Lets the next of these accounts pay that waits for no answer, and returns at once. Call this on one thread.
     *
     * <p>The accounts take turns. Rationale: with random payers, a share of twenty payments is often far from the share
     * of the members that can pay.
     *
     * @param peers the peer that the member of an account uses; empty if it reaches none
     */
    public void payOnce(List<Integer> accounts, IntFunction<Optional<LocalPeer>> peers) {
        List<Integer> inTurn = new ArrayList<>(accounts);
        Collections.rotate(inTurn, -turn++);
        for (int account : inTurn) {
            if (paying.add(account)) {
                workers.execute(() -> {
                    try {
                        peers.apply(account).ifPresentOrElse(peer -> pay(account, peer), listener::unreachable);
                    } finally {
                        paying.remove(account);
                    }
                });
                return;
            }
        }
    }

    /** After a failure the nonce is read again, because the peer may have the payment nevertheless. */
    private void pay(int account, LocalPeer peer) {
        if (!withKnownNonce.remove(account)) {
            Optional<Long> nonce = nextNonce(peer, payers.get(account).address());
            if (nonce.isEmpty()) {
                listener.unreachable();
                return;
            }
            payers.get(account).restartAt(nonce.get());
        }
        if (offer(peer, List.of(account), 1, false) == 1) {
            withKnownNonce.add(account);
        }
    }

    private Optional<Long> nextNonce(LocalPeer peer, Address payer) {
        return peer.read(PeerRoutes.ACCOUNT.at(payer.text(spec.addressPrefix())))
                .map(AccountAnswer::nextNonce);
    }

    /**
     * Pays the same money to two accounts, and hands the payments to the peers of at most two members. The listener
     * does not see them.
     */
    public void spendTwice(DoubleSpends spends, KeyPair one, KeyPair other, List<Optional<LocalPeer>> peers) {
        long nonce = peers.stream()
                .flatMap(peer -> peer.flatMap(reached -> nextNonce(reached, spends.payer())).stream())
                .reduce(0L, Math::max);
        List<Transaction> two = spends.attempt(nonce, one, other);
        for (int i = 0; i < peers.size(); i++) {
            Transaction payment = two.get(i);
            peers.get(i)
                    .ifPresent(peer -> workers.execute(() -> {
                        if (Acceptance.of(peer, List.of(payment)).get(0).isAccepted()) {
                            spends.accepted(payment.id());
                        }
                    }));
        }
    }

    // ------------------------------------------------------------------ both

    /**
     * Submits the next payments in one request, the same number from each account, and returns how many were accepted.
     *
     * @param isStream whether a used nonce shows that an earlier attempt has succeeded
     */
    private int offer(LocalPeer peer, List<Integer> accounts, int count, boolean isStream) {
        List<Transaction> batch = new ArrayList<>();
        List<Integer> owners = new ArrayList<>();
        for (int ahead = 0; ahead < count && batch.size() < count; ahead++) {
            for (int account : accounts) {
                Payer payer = payers.get(account);
                if (batch.size() < count && (!isSignedInAdvance || ahead < payer.waiting())) {
                    batch.add(payer.payment(ahead));
                    owners.add(account);
                }
            }
        }
        batch.forEach(listener::sending);
        Instant sentAt = Instant.now();
        List<Acceptance> answers = Acceptance.of(peer, batch);
        int taken = 0;
        for (int i = 0; i < answers.size(); i++) {
            Acceptance answer = answers.get(i);
            if (answer.isAccepted() || isStream && answer.kind() == Kind.NONCE_USED) {
                boolean isNext = payers.get(owners.get(i)).advancePast(batch.get(i));
                answer = isNext ? Acceptance.ACCEPTED : new Acceptance(Kind.LATER, "an earlier payment is missing");
                taken += isNext ? 1 : 0;
            } else if (isStream && answer.kind() == Kind.REFUSED) {
                failure = new StartFailed("a peer refused a payment: " + answer.detail());
            }
            listener.answered(new Attempt(owners.get(i), batch.get(i), sentAt, answer));
        }
        accepted.addAndGet(taken);
        return taken;
    }

    /** Sends no further payment, and waits for the answers that are due. */
    public void stop() {
        stopper.stop();
        workers.shutdown();
        Await.until("the answers to the last payments", STOP_TIMEOUT, workers::isTerminated);
    }

    /** As {@link #stop}, without waiting. */
    @Override
    public void close() {
        stopper.stop();
        workers.shutdownNow();
    }
}
