package org.kindling.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.internal.ClientThreads;
import org.kindling.client.internal.DirectRoute;
import org.kindling.client.internal.Doubts;
import org.kindling.client.internal.IdQueues;
import org.kindling.client.internal.InFlight;
import org.kindling.client.internal.Retries;
import org.kindling.client.internal.SharedRequests;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * The calls that wait to be signed and sent, in one queue for each wallet; see decision 42.
 *
 * <p>A call that finds its queue empty runs on its own thread. Others are sent by a thread of the queue, several
 * payments at a time. A call is signed again only if its transaction is certainly not made. The wallet stays locked
 * while one is in doubt.
 */
final class WalletQueues {
    /** Beyond these bounds a further asynchronous call blocks. */
    private static final int CALLS_MAX = 4_096;

    private static final int QUEUES_MAX = 256;

    /** Payments of one wallet in a request. Their number doubles while all are accepted. */
    private static final int WINDOW_FIRST = 32;

    private static final int WINDOW_MAX = 256;

    /** How long nonce, fee, keys and expiry are remembered. */
    private static final Duration MEMORY = Duration.ofSeconds(10);

    /** A remembered expiry shortens a validity by at most this part. */
    private static final int VALIDITY_SHARE = 100;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(25);
    private static final Duration PAUSE_MAX = Duration.ofMillis(200);
    private static final long TICK_NANOS = 100_000;

    /** Longer than a step of any clock that does not stand still. */
    private static final int TICKS_MAX = 200;

    /** Those with ids pass through these queues whenever they are sent. */
    final IdQueues ids = new IdQueues();

    private final PeerClient peer;
    private volatile NetworkAnswer network;
    private final SharedRequests requests;
    /** Those with calls. Guarded by this, as are their calls. */
    private final Map<Wallet, WalletQueue> queues = new HashMap<>();

    /** Asynchronous calls without a result, and whether a thread waits for them. Guarded by this. */
    private int asyncCalls;

    private boolean isKept;

    private final Map<Wallet, Remembered> remembered = Collections.synchronizedMap(new WeakHashMap<>());

    /** What a caller wants. */
    record Order(Payload payload, Optional<String> reference, SigningTerms terms, Duration retryTimeout) {}

    /** @param next signs the next transaction of a wallet */
    private record Remembered(
            TransactionSigner next, DirectRoute route, Duration validFor, long sinceNanos, int window) {
        boolean serves(SigningTerms terms) {
            long nanos = System.nanoTime() - sinceNanos;
            return validFor.equals(terms.validFor())
                    && nanos < MEMORY.toNanos()
                    && Duration.ofNanos(nanos * VALIDITY_SHARE).compareTo(validFor) < 0;
        }
    }

    /** An order and its result. */
    private final class Call extends CompletableFuture<Receipt> {
        final Wallet wallet;
        final Order order;
        final boolean isAsync;
        final long startNanos = System.nanoTime();
        /** Whether it is being signed or sent. */
        boolean isTaken;

        volatile boolean isAbandoned;

        @Nullable
        Receipt receipt;

        @Nullable
        Throwable failure;

        Call(Wallet wallet, Order order, boolean isAsync) {
            this.wallet = wallet;
            this.order = order;
            this.isAsync = isAsync;
        }

        boolean hasEnded() {
            return receipt != null || failure != null;
        }

        void publish() {
            if (failure != null) {
                completeExceptionally(failure);
            } else {
                complete(receipt);
            }
        }

        /** Succeeds only while nothing is sent. */
        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            return withdraw(this) ? super.cancel(mayInterruptIfRunning) : isCancelled();
        }
    }

    WalletQueues(PeerClient peer, NetworkAnswer network) {
        this.peer = peer;
        this.network = network;
        this.requests = new SharedRequests(peer);
    }

    Receipt send(Wallet wallet, Order order) throws IOException {
        Call call = new Call(wallet, order, /* isAsync= */ false);
        Optional<WalletQueue> own = add(call);
        if (own.isPresent()) {
            // Only its own call, so that an interruption of this thread ends no other.
            while (!call.isDone()) {
                own.get().turn(1);
            }
            if (own.get().continues()) {
                ClientThreads.SENDERS.execute(own.get()::work);
            }
        }
        return await(call);
    }

    CompletableFuture<Receipt> sendAsync(Wallet wallet, Order order) {
        try {
            Call call;
            Optional<WalletQueue> own;
            synchronized (this) {
                while (isFull(wallet)) {
                    wait();
                }
                if (!isKept) {
                    ClientThreads.KEEPERS.execute(this::keepJvm);
                    isKept = true;
                }
                asyncCalls++;
                call = new Call(wallet, order, /* isAsync= */ true);
                own = add(call);
            }
            own.ifPresent(queue -> ClientThreads.SENDERS.execute(queue::work));
            return call;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(interrupted());
        }
    }

    /** Holds the lock, so that the first request is not sent with the first order alone. */
    synchronized List<CompletableFuture<Receipt>> sendAll(Wallet wallet, List<Order> orders) {
        return orders.stream().map(order -> sendAsync(wallet, order)).toList();
    }

    private synchronized void keepJvm() {
        try {
            while (asyncCalls > 0) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isKept = false;
        }
    }

    private synchronized void asyncEnded(int count) {
        asyncCalls -= count;
        notifyAll();
    }

    private boolean isFull(Wallet wallet) {
        WalletQueue queue = queues.get(wallet);
        return queue == null ? queues.size() >= QUEUES_MAX : queue.calls.size() >= CALLS_MAX;
    }

    /** @return its queue, if that is new and needs a thread */
    private synchronized Optional<WalletQueue> add(Call call) {
        boolean isNew = !queues.containsKey(call.wallet);
        WalletQueue queue = queues.computeIfAbsent(call.wallet, WalletQueue::new);
        queue.calls.add(call);
        return isNew ? Optional.of(queue) : Optional.empty();
    }

    private synchronized boolean withdraw(Call call) {
        WalletQueue queue = queues.get(call.wallet);
        boolean isWithdrawn = !call.isTaken && queue != null && queue.calls.remove(call);
        asyncEnded(isWithdrawn && call.isAsync ? 1 : 0);
        return isWithdrawn;
    }

    private Receipt await(Call call) throws IOException {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return call.get();
                } catch (InterruptedException e) {
                    isInterrupted = true;
                    call.isAbandoned = true;
                    if (withdraw(call)) {
                        throw interrupted();
                    }
                }
            }
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof IOException failure) {
                throw failure;
            }
            if (cause instanceof Error error) {
                throw error;
            }
            throw cause instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static InterruptedIOException interrupted() {
        return new InterruptedIOException("interrupted while waiting for the peer; nothing was sent");
    }

    /** Asks the peer how the next transaction of a wallet is signed. */
    TransactionSigner ask(Wallet wallet, SigningTerms terms) throws IOException {
        return terms.next(peer, checked(peer.network()), wallet);
    }

    NetworkAnswer checked(NetworkAnswer now) throws IOException {
        if (!now.id().equals(network.id()) || now.branch() != network.branch()) {
            throw new RefusedException(
                    RefusedException.Reason.OTHER_NETWORK,
                    "the peer at " + peer.url() + " now belongs to another network; nothing was sent; connect again");
        }
        network = now;
        return now;
    }

    /** Whether a peer has no room now, does not answer, or has got another transaction of the wallet first. */
    private static boolean isPassing(IOException failure) {
        return Retries.isTemporary(failure)
                || TransactionSender.lacksRoom(failure)
                || TransactionSender.isOutOfTurn(failure);
    }

    /** The calls of one wallet, in their order. One thread at a time sends them. */
    private final class WalletQueue {
        private final Wallet wallet;
        private final Deque<Call> calls = new ArrayDeque<>();
        private List<Call> taken = List.of();
        private int window;
        /** When the peer last accepted one. */
        private long progressNanos = System.nanoTime();

        private final Wait backoff = Wait.endless(FIRST_PAUSE, PAUSE_MAX);
        /** Why the first call that has not ended must wait. */
        private @Nullable IOException obstacle;

        WalletQueue(Wallet wallet) {
            this.wallet = wallet;
            Remembered known = remembered.get(wallet);
            this.window = known == null ? WINDOW_FIRST : Math.max(WINDOW_FIRST, known.window());
        }

        void work() {
            while (continues()) {
                turn(window);
            }
        }

        /** If no call waits, the queue ends. */
        boolean continues() {
            synchronized (WalletQueues.this) {
                if (calls.isEmpty()) {
                    queues.remove(wallet);
                    WalletQueues.this.notifyAll();
                }
                return !calls.isEmpty();
            }
        }

        /** Makes an attempt for the first calls; after a pause, if the last one was in vain. */
        void turn(int most) {
            if (obstacle != null) {
                pause();
                if (Thread.currentThread().isInterrupted()) {
                    // An interrupted thread cannot lock a wallet file, which would hide the reason.
                    take(most);
                    taken.forEach(call -> call.failure = obstacle);
                    publish(release());
                    return;
                }
            }
            obstacle = null;
            try {
                wallet.exclusively(() -> {
                    take(most);
                    if (!taken.isEmpty()) {
                        attempt(taken.get(0).order.terms());
                    }
                    return true;
                });
            } catch (IOException | RuntimeException | Error e) {
                if (taken.isEmpty()) {
                    take(most);
                }
                if (e instanceof IOException failure && Retries.isTemporary(failure)) {
                    obstacle = failure;
                } else {
                    taken.stream().filter(call -> !call.hasEnded()).forEach(call -> call.failure = e);
                }
            }
            publish(release());
        }

        private void pause() {
            try {
                backoff.pause();
            } catch (InterruptedIOException stillInterrupted) {
                // The caller notices it.
            }
        }

        /** Takes payments with the same terms, or one call of another kind. */
        private void take(int most) {
            List<Call> first = new ArrayList<>();
            synchronized (WalletQueues.this) {
                for (Call call : calls) {
                    if (!first.isEmpty() && (first.size() == most || !canFollow(call.order, first.get(0).order))) {
                        break;
                    }
                    call.isTaken = true;
                    first.add(call);
                }
            }
            taken = first;
        }

        private static boolean canFollow(Order order, Order first) {
            return order.terms().equals(first.terms())
                    && order.retryTimeout().equals(first.retryTimeout())
                    && Payloads.isPlainPayment(order.payload())
                    && Payloads.isPlainPayment(first.payload());
        }

        /** Removes the calls that have ended, also those whose time is over. */
        private List<Call> release() {
            List<Call> ended = new ArrayList<>();
            synchronized (WalletQueues.this) {
                Iterator<Call> all = calls.iterator();
                for (int i = 0; all.hasNext() && (i < taken.size() || obstacle != null); i++) {
                    Call call = all.next();
                    call.isTaken = false;
                    if (!call.hasEnded() && call.isAbandoned) {
                        call.failure = interrupted();
                    } else if (!call.hasEnded() && obstacle != null && isLate(call)) {
                        call.failure = obstacle;
                    }
                    if (call.hasEnded()) {
                        all.remove();
                        ended.add(call);
                    }
                }
                WalletQueues.this.notifyAll();
            }
            taken = List.of();
            return ended;
        }

        /** Time in a queue that moves does not count. */
        private boolean isLate(Call call) {
            long now = System.nanoTime();
            Duration waited = Duration.ofNanos(Math.min(now - call.startNanos, now - progressNanos));
            return waited.compareTo(call.order.retryTimeout()) >= 0;
        }

        /** Rationale for another thread: what depends on a future may pay with this wallet. */
        private void publish(List<Call> ended) {
            List<Call> later = new ArrayList<>();
            for (Call call : ended) {
                if (call.isAsync) {
                    later.add(call);
                } else {
                    call.publish();
                }
            }
            if (!later.isEmpty()) {
                ClientThreads.KEEPERS.execute(() -> later.forEach(Call::publish));
                asyncEnded(later.size());
            }
        }

        private void attempt(SigningTerms terms) throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw interrupted();
            }
            Remembered known = remembered.remove(wallet);
            if (known != null && known.serves(terms)) {
                signAndSubmit(known, /* isFresh= */ false);
                return;
            }
            NetworkAnswer now = checked(DirectRoute.forSubmitting(peer, network));
            TransactionSigner next = terms.next(peer, now, wallet);
            long askedMillis = System.currentTimeMillis();
            Call first = taken.get(0);
            if (needsSecondTransaction(first, next)) {
                sendAlone(first, next);
                return;
            }
            signAndSubmit(
                    new Remembered(
                            next, new DirectRoute(peer, now, requests), terms.validFor(), System.nanoTime(), window),
                    /* isFresh= */ true);
            // Another program then signs with another expiry, so its equal payment is not taken for the next one here.
            for (int tick = 0; tick < TICKS_MAX && System.currentTimeMillis() == askedMillis; tick++) {
                LockSupport.parkNanos(TICK_NANOS);
            }
        }

        private static boolean needsSecondTransaction(Call call, TransactionSigner next) {
            return call.order.reference().isPresent() && !next.containsReferences();
        }

        private void sendAlone(Call call, TransactionSigner next) {
            Order order = call.order;
            try {
                SignedPayload signed = order.terms().sign(next, order.payload(), order.reference());
                accepted(call, new TransactionSender(peer, order.retryTimeout()).sendNew(signed));
            } catch (OutcomeUnknownException e) {
                unknown(call, e);
            } catch (IOException e) {
                call.failure = TransactionSender.isOutOfTurn(e) ? null : e;
                obstacle = isPassing(e) ? e : null;
            } catch (RuntimeException e) {
                call.failure = e;
            }
        }

        private void accepted(Call call, Receipt receipt) {
            call.receipt = receipt;
            progressNanos = System.nanoTime();
            backoff.renew();
        }

        private void unknown(Call call, OutcomeUnknownException unknown) {
            call.failure = unknown;
            obstacle = new UnreachableException(
                    "the peer gives no verdict on an earlier transaction of this wallet; this one was not sent",
                    /* isUnsent= */ true,
                    unknown.getCause());
        }

        /** @param isFresh whether the peer was asked just now; otherwise a refusal only makes it be asked */
        private void signAndSubmit(Remembered known, boolean isFresh) {
            TransactionSigner next = known.next();
            List<Call> signed = new ArrayList<>();
            List<InFlight> sent = new ArrayList<>();
            int bytes = Transaction.BYTES_MAX;
            for (Call call : taken) {
                if (bytes > SharedRequests.PART_BYTES_MAX || needsSecondTransaction(call, next)) {
                    break;
                }
                try {
                    Transaction transaction = call.order
                            .terms()
                            .sign(next, call.order.payload(), call.order.reference())
                            .transaction();
                    signed.add(call);
                    sent.add(known.route().begin(transaction));
                    bytes += transaction.sizeBytes();
                    next = next.follower(next);
                } catch (RefusedException | RuntimeException e) {
                    if (!isFresh) {
                        return;
                    }
                    call.failure = e;
                }
            }
            if (signed.isEmpty()) {
                return;
            }
            known.route().deliver(sent, () -> waitsFor(signed));
            int count = settle(signed, sent, isFresh);
            window = count < signed.size() ? Math.max(1, count) : Math.min(WINDOW_MAX, Math.max(window, 2 * count));
            // With an expiry by height, an equal payment of another program can have the same bytes.
            if (count == signed.size()
                    && sent.get(0).transaction().body().expiresByTime()
                    && sent.get(0).canBeRefused()
                    && !known.route().mayReplace()) {
                remembered.put(
                        wallet, new Remembered(next, known.route(), known.validFor(), known.sinceNanos(), window));
            }
        }

        /** Pauses, unless the time of all these calls is over. */
        private boolean waitsFor(List<Call> inDoubt) {
            if (inDoubt.stream().allMatch(call -> call.isAbandoned || isLate(call))) {
                return false;
            }
            pause();
            return !Thread.currentThread().isInterrupted();
        }

        /** Ends the calls that are not to be signed again, and returns how many are acknowledged. */
        private int settle(List<Call> signed, List<InFlight> sent, boolean isFresh) {
            int count = 0;
            for (int i = 0; i < signed.size(); i++) {
                Call call = signed.get(i);
                InFlight each = sent.get(i);
                if (each.acknowledgement().isPresent()) {
                    accepted(
                            call,
                            TransactionSender.receipt(each.acknowledgement().get(), each.transaction()));
                    count++;
                } else if (each.isInDoubt()) {
                    Doubts.note(each);
                    unknown(call, new OutcomeUnknownException(each.transaction(), each.failure()));
                } else if (!isPassing(each.failure())) {
                    call.failure = isFresh || InFlight.isCancellation(each.failure()) ? each.failure() : null;
                } else if (count == i && (!TransactionSender.isOutOfTurn(each.failure()) || isFresh && i == 0)) {
                    obstacle = each.failure();
                }
            }
            return count;
        }
    }
}
