package org.kindling.peer.shell.net;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tries the addresses of one host until one works (RFC 8305 §5): the next one follows when an attempt has failed or is
 * silent for a while. Runs on one event loop.
 *
 * @param <T> what a successful attempt yields
 */
public final class AddressRace<T> {
    /** Recommended for TCP by RFC 8305 §8. */
    public static final long TCP_DELAY_MILLIS = 250;

    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final long delayMillis;
    private final Queue<InetAddress> waiting;
    private final Attempt<T> attempt;
    private final Consumer<T> late;
    private final Promise<T> first = Promise.promise();
    private @Nullable Throwable failure;
    private long timer = NO_TIMER;
    private int open;

    /** Contacts one address. */
    @FunctionalInterface
    public interface Attempt<T> {
        /** @param answered to be run when the address responds: no further address is tried unless this one fails */
        Future<T> start(InetAddress address, Runnable answered);
    }

    private AddressRace(
            Vertx vertx, long delayMillis, List<InetAddress> addresses, Attempt<T> attempt, Consumer<T> late) {
        this.vertx = vertx;
        this.delayMillis = delayMillis;
        this.waiting = new ArrayDeque<>(addresses);
        this.attempt = attempt;
        this.late = late;
    }

    /**
     * @param addresses at least one, in the order in which to try them
     * @param late receives the results of attempts that succeed after the first one
     * @return the first result; if all attempts fail, the failure of the one that got farthest
     */
    public static <T> Future<T> run(
            Vertx vertx, long delayMillis, List<InetAddress> addresses, Attempt<T> attempt, Consumer<T> late) {
        AddressRace<T> race = new AddressRace<>(vertx, delayMillis, addresses, attempt, late);
        race.next();
        return race.first.future();
    }

    private void next() {
        vertx.cancelTimer(timer);
        InetAddress address = first.future().isComplete() ? null : waiting.poll();
        if (address != null) {
            open++;
            timer = waiting.isEmpty() ? NO_TIMER : vertx.setTimer(delayMillis, silent -> next());
            attempt.start(address, () -> vertx.cancelTimer(timer)).onComplete(this::settle);
        }
    }

    private void settle(AsyncResult<T> result) {
        open--;
        if (result.failed()) {
            remember(result.cause());
            next();
            if (open == 0) {
                first.tryFail(failure);
            }
        } else if (first.tryComplete(result.result())) {
            vertx.cancelTimer(timer);
        } else {
            late.accept(result.result());
        }
    }

    private void remember(Throwable next) {
        boolean isFarther = failure == null
                || ConnectionFailure.Reason.of(next).compareTo(ConnectionFailure.Reason.of(failure)) > 0;
        failure = isFarther ? next : failure;
    }
}
