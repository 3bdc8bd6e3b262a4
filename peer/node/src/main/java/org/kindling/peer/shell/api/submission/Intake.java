package org.kindling.peer.shell.api.submission;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.books.Claims;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.disk.Registers;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * Hands the transactions of one request to the peer. Runs on the event loop of the request.
 *
 * <p>Those that meet a busy network wait here for room, and only the first of them asks for it. Rationale: a client
 * would send them all again, and each time the peer would read, judge and refuse every one.
 *
 * <p>If only the next ones are taken, they also wait while another request has one of their senders. Rationale: both
 * would find the same nonce free.
 */
final class Intake {
    private static final long PAUSE_MILLIS = 50;

    private static final Verdict BUSY = new Verdict.Rejected(Fault.TOO_FAST);
    private static final Problem PAID_BY_HAND = new Problem(
            422, Fault.NOT_DUE.slug(), "Refused", "these dues are paid by hand; 'kindling dues list' shows the rest");

    private final Vertx vertx;
    private final PeerAccess peer;
    private final @Nullable Set<Address> undecided;
    private final BooleanSupplier mayWait;
    private final List<Item> items = new ArrayList<>();

    private record Item(Transaction transaction, Promise<Verdict> verdict) {
        boolean isOpen() {
            return !verdict.future().isComplete();
        }

        void settle(AsyncResult<Verdict> result) {
            if (!BUSY.equals(result.result())) {
                verdict.handle(result);
            }
        }
    }

    /**
     * @param undecided if present, only transactions that continue the nonces of their senders are submitted. The
     *     requests of a listener share it; it has the senders whose verdicts are outstanding
     * @param mayWait once it is false, nothing more is submitted
     */
    Intake(Vertx vertx, PeerAccess peer, @Nullable Set<Address> undecided, BooleanSupplier mayWait) {
        this.vertx = vertx;
        this.peer = peer;
        this.undecided = undecided;
        this.mayWait = mayWait;
    }

    /** The verdict comes after {@link #start}. */
    Future<Verdict> add(Transaction transaction) {
        Item item = new Item(transaction, Promise.promise());
        items.add(item);
        return item.verdict().future();
    }

    void start() {
        submit(items).onComplete(judged -> waitForRoom());
    }

    /** In place of {@link #start}. */
    void fail(Throwable failure) {
        items.forEach(item -> item.verdict().fail(failure));
    }

    private void waitForRoom() {
        items.removeIf(item -> !item.isOpen());
        if (!items.isEmpty()) {
            vertx.setTimer(PAUSE_MILLIS, over -> unlessLate(this::probe));
        }
    }

    private void probe() {
        Item first = items.get(0);
        submit(List.of(first)).onComplete(judged -> {
            if (first.isOpen()) {
                waitForRoom();
            } else {
                items.remove(0);
                unlessLate(this::start);
            }
        });
    }

    private void unlessLate(Runnable attempt) {
        if (mayWait.getAsBoolean()) {
            attempt.run();
        } else {
            items.forEach(item -> item.verdict().complete(BUSY));
        }
    }

    /** Completes when each has its verdict, or has found no room. */
    private Future<?> submit(List<Item> some) {
        Set<Address> taken = undecided;
        if (taken == null) {
            return submitAll(some);
        }
        List<Transaction> transactions = some.stream().map(Item::transaction).toList();
        List<Address> senders = transactions.stream().map(Transaction::sender).toList();
        if (!Collections.disjoint(taken, senders)) {
            return Future.succeededFuture();
        }
        taken.addAll(senders);
        return peer.ask(view -> view.areNext(transactions))
                .onFailure(failure -> some.forEach(item -> item.verdict().fail(failure)))
                .compose(areNext -> submitAll(next(some, areNext)))
                .andThen(judged -> senders.forEach(taken::remove));
    }

    private static List<Item> next(List<Item> some, List<Boolean> areNext) {
        List<Item> next = new ArrayList<>();
        RequestRejected notNext = null;
        for (int i = 0; i < some.size(); i++) {
            if (areNext.get(i)) {
                next.add(some.get(i));
            } else {
                notNext = notNext == null ? ApiError.NOT_NEXT.rejection() : notNext;
                some.get(i).verdict().fail(notNext);
            }
        }
        return next;
    }

    private Future<?> submitAll(List<Item> some) {
        List<Future<?>> checks = some.stream()
                .filter(item -> Payloads.collectsDues(item.transaction()))
                .<Future<?>>map(item -> requireUnpaid(item.transaction()).andThen(checked -> {
                    if (checked.failed()) {
                        item.verdict().fail(checked.cause());
                    }
                }))
                .toList();
        return checks.isEmpty()
                ? handOver(some)
                : Future.join(checks)
                        .transform(checked ->
                                handOver(some.stream().filter(Item::isOpen).toList()));
    }

    /** Asks the mempool before the register, so that a booking which enters a block meanwhile is seen. */
    private Future<?> requireUnpaid(Transaction transaction) {
        Payload.Collect claim = (Payload.Collect) transaction.body().payload();
        Optional<Services> services = Services.of(peer);
        Registers registers = services.map(Services::registers).orElseGet(Registers::new);
        LongSupplier now = services.isPresent() ? services.get()::nowMillis : System::currentTimeMillis;
        return peer.ask(view -> Claims.awaitsBooking(view, claim.order()))
                .compose(waits -> IndexAnswer.ofRegister(
                        peer,
                        registers.requests(),
                        all -> all.entry(claim.order().id()),
                        (view, entry) -> entry.isPresent()
                                && view.waiting(transaction.id()).isEmpty()
                                && entry.get().isPaidByHand(PledgeClaims.state(view, now.getAsLong()), claim, waits)))
                .compose(isPaid ->
                        isPaid ? Future.failedFuture(new RequestRejected(PAID_BY_HAND)) : Future.succeededFuture());
    }

    private Future<?> handOver(List<Item> some) {
        List<Future<Verdict>> verdicts = new ArrayList<>(some.size());
        List<Transaction> transactions = some.stream().map(Item::transaction).toList();
        for (Future<Verdict> verdict : peer.submitAll(transactions, /* mayReplace= */ undecided == null)) {
            verdicts.add(verdict.andThen(some.get(verdicts.size())::settle));
        }
        return verdicts.size() == 1 ? verdicts.get(0) : Future.join(verdicts);
    }
}
