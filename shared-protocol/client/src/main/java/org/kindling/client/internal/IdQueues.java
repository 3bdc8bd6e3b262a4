package org.kindling.client.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.kindling.api.books.MarksAnswer;
import org.kindling.client.payment.Paid;
import org.kindling.client.payment.PaymentUnknownException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;

/**
 * The payments with ids that are not final yet, with a thread for each account. It asks for their marks, and sends
 * those that are unused, again and again: the ledger takes a mark once.
 */
public final class IdQueues {
    /** Beyond these bounds a further call blocks. */
    private static final int CALLS_MAX = 8_192;

    private static final int QUEUES_MAX = 256;
    private static final int SENT_AT_ONCE = 5 * MarksAnswer.MARKS_MAX;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration PAUSE_MAX = Duration.ofMillis(250);
    /** How often all marks are asked for, and how long a missing nonce may be on its way from another peer. */
    private static final long REVIEW_NANOS = 1_000_000_000;

    private static final int FILLED_AT_ONCE = 256;

    /** Attempts of a payment whose cancellation is looked for; more while few payments are due. */
    private static final int LOST_EACH_MIN = 8;

    /** Guarded by this, as are their arrivals and sizes. */
    private final Map<IdAccount, IdQueue> queues = new HashMap<>();

    public Paid pay(IdAccount account, String id, Payload.Booking booking) throws IOException {
        try {
            return payAsync(account, id, booking).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PaymentUnknownException(id, new InterruptedIOException("interrupted"));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new PaymentUnknownException(id, e);
        }
    }

    public CompletableFuture<Paid> payAsync(IdAccount account, String id, Payload.Booking booking) {
        IdPayment payment = new IdPayment(new PaymentId(id), booking);
        try {
            add(account, payment);
            return payment.result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(
                    new PaymentUnknownException(id, new InterruptedIOException("interrupted")));
        }
    }

    private synchronized void add(IdAccount account, IdPayment payment) throws InterruptedException {
        IdQueue queue = queues.get(account);
        while (queue == null ? queues.size() >= QUEUES_MAX : queue.size >= CALLS_MAX) {
            wait();
            queue = queues.get(account);
        }
        if (queue == null) {
            queue = new IdQueue(account);
            ClientThreads.KEEPERS.execute(queue::work);
            queues.put(account, queue);
        }
        queue.arrivals.add(payment);
        queue.size++;
    }

    private final class IdQueue {
        private final IdAccount account;
        private final List<IdPayment> arrivals = new ArrayList<>();
        private int size;

        /** In the order of the calls, with the time of each. */
        private final Map<IdPayment, Long> open = new LinkedHashMap<>();
        /** Those of them that a peer has, as far as is known. */
        private final Set<IdPayment> underWay = new HashSet<>();

        private boolean isPossible;
        private boolean wereAllNew;
        private long progressNanos = System.nanoTime();
        private long reviewedNanos = progressNanos;
        private Optional<Long> missingNonce = Optional.empty();
        private long missingSinceNanos;
        private boolean hasLostARace;

        IdQueue(IdAccount account) {
            this.account = account;
        }

        void work() {
            Wait wait = Wait.endless(FIRST_PAUSE, PAUSE_MAX);
            while (continues()) {
                boolean hasMoved = false;
                Optional<Throwable> trouble = Optional.empty();
                try {
                    hasMoved = round();
                } catch (IOException | RuntimeException | Error e) {
                    trouble = Optional.of(e);
                }
                if (end(trouble) || hasMoved) {
                    wait.renew();
                } else {
                    wait.again();
                }
            }
        }

        private boolean continues() {
            synchronized (IdQueues.this) {
                Long now = System.nanoTime();
                arrivals.forEach(payment -> open.put(payment, now));
                arrivals.clear();
                size = open.size();
                if (size == 0) {
                    queues.remove(account);
                }
                IdQueues.this.notifyAll();
                return size > 0;
            }
        }

        /** @return whether another round is due at once */
        private boolean round() throws IOException {
            if (!isPossible) {
                Optional<IOException> obstacle = account.obstacle();
                if (obstacle.isPresent()) {
                    open.keySet().forEach(payment -> payment.refuse(obstacle.get()));
                    return true;
                }
                isPossible = true;
            }
            List<IdPayment> waiting =
                    open.keySet().stream().filter(underWay::contains).toList();
            List<IdPayment> due = open.keySet().stream()
                    .filter(payment -> !underWay.contains(payment))
                    .limit(SENT_AT_ONCE)
                    .toList();
            // After a round full of new ids the next are likely new too; the peer refuses a used one.
            boolean asksFirst = !wereAllNew || !due.stream().allMatch(IdPayment::isUntried);
            for (int from = 0; asksFirst && from < due.size(); from += MarksAnswer.MARKS_MAX) {
                ask(due, from);
            }
            endCancelled(due);
            List<IdPayment> unused =
                    asksFirst ? due.stream().filter(IdPayment::isUnused).toList() : due;
            List<Payload> payloads =
                    unused.stream().<Payload>map(payment -> payment.terms).toList();
            // Receipts take a quarter of the time of a round, so they are fetched meanwhile.
            CompletableFuture<List<IdAccount.Sent>> sending = unused.isEmpty()
                    ? CompletableFuture.completedFuture(List.of())
                    : CompletableFuture.supplyAsync(() -> account.send(payloads), ClientThreads.SENDERS);
            try {
                follow(waiting, () -> due.size() == SENT_AT_ONCE && sending.isDone());
            } finally {
                note(unused, sending.join());
                wereAllNew = unused.size() == SENT_AT_ONCE && underWay.containsAll(unused);
            }
            if (due.stream().anyMatch(underWay::contains)) {
                return true;
            }
            // An id that must be sent again fills a gap without a further transaction.
            if (!due.isEmpty() || waiting.stream().noneMatch(IdPayment::isUnused)) {
                fillGaps();
            }
            return false;
        }

        private void endCancelled(List<IdPayment> due) throws IOException {
            int each = Math.max(LOST_EACH_MIN, SENT_AT_ONCE / Math.max(1, due.size()));
            List<Hash> lost = due.stream()
                    .flatMap(payment -> payment.lost(each))
                    .distinct()
                    .toList();
            for (int from = 0; from < lost.size(); from += MarksAnswer.MARKS_MAX) {
                List<Hash> cancelled =
                        account.cancelled(lost.subList(from, Math.min(lost.size(), from + MarksAnswer.MARKS_MAX)));
                due.forEach(payment -> payment.endIfCancelled(cancelled));
            }
        }

        private void note(List<IdPayment> payments, List<IdAccount.Sent> sent) {
            for (int i = 0; i < sent.size(); i++) {
                payments.get(i).sent(sent.get(i));
                if (sent.get(i).failure().isEmpty()) {
                    underWay.add(payments.get(i));
                }
            }
        }

        /** Payments become final in their order, so the later ones are asked for only now and then. */
        private void follow(List<IdPayment> waiting, BooleanSupplier canSendMore) throws IOException {
            boolean isReview = System.nanoTime() - Math.max(reviewedNanos, progressNanos) > REVIEW_NANOS;
            for (int from = 0; from < waiting.size(); from += MarksAnswer.MARKS_MAX) {
                boolean goesOn = ask(waiting, from) && (from < SENT_AT_ONCE || !canSendMore.getAsBoolean());
                if (!goesOn && !isReview) {
                    break;
                }
            }
            reviewedNanos = isReview ? System.nanoTime() : reviewedNanos;
        }

        /** @return whether the last one that it has asked for is no longer under way */
        private boolean ask(List<IdPayment> all, int from) throws IOException {
            List<IdPayment> some = all.subList(from, Math.min(all.size(), from + MarksAnswer.MARKS_MAX));
            Map<Hash, MarksAnswer.Entry> entries = new HashMap<>();
            marks(some.stream().map(payment -> payment.mark).distinct().toList())
                    .forEach(entry -> entries.put(entry.mark(), entry));
            for (IdPayment payment : some) {
                payment.seen(account.address(), Objects.requireNonNull(entries.get(payment.mark)));
                hasLostARace |= payment.hasLostARace();
                if (payment.hasEnded() || payment.isUnused()) {
                    underWay.remove(payment);
                } else {
                    underWay.add(payment);
                }
            }
            return !underWay.contains(some.getLast());
        }

        private List<MarksAnswer.Entry> marks(List<Hash> marks) throws IOException {
            MarksAnswer answer = account.marks(marks);
            if (!answer.missingNonce().equals(missingNonce)) {
                missingNonce = answer.missingNonce();
                missingSinceNanos = System.nanoTime();
            }
            return answer.marks();
        }

        /** If two machines send one id, the loser's transaction is void, and holds up the later ones of the account. */
        private void fillGaps() throws IOException {
            boolean isDue = underWay.isEmpty() && hasLostARace || System.nanoTime() - missingSinceNanos > REVIEW_NANOS;
            long filled = -1;
            for (int i = 0; isDue && i < FILLED_AT_ONCE && missingNonce.orElse(filled) > filled; i++) {
                filled = missingNonce.orElseThrow();
                account.fill(filled);
                marks(List.of(Hash.ZERO));
            }
        }

        /** Ends the calls that have a result, or whose time is over. Time in a queue that moves does not count. */
        private boolean end(Optional<Throwable> trouble) {
            long now = System.nanoTime();
            List<IdPayment> ended = new ArrayList<>(
                    open.keySet().stream().filter(IdPayment::hasEnded).toList());
            progressNanos = ended.isEmpty() ? progressNanos : now;
            boolean isHopeless =
                    trouble.filter(cause -> !(cause instanceof IOException)).isPresent();
            if (isHopeless || isOver(now - progressNanos)) {
                open.forEach((payment, since) -> {
                    if (!payment.hasEnded() && (isHopeless || isOver(now - since))) {
                        payment.giveUp(trouble);
                        ended.add(payment);
                    }
                });
            }
            ended.forEach(open::remove);
            ended.forEach(underWay::remove);
            if (!ended.isEmpty()) {
                // What depends on a result may pay with this account.
                ClientThreads.KEEPERS.execute(() -> ended.forEach(IdPayment::publish));
            }
            return !ended.isEmpty();
        }

        private boolean isOver(long nanos) {
            return Duration.ofNanos(nanos).compareTo(account.timeout()) >= 0;
        }
    }
}
