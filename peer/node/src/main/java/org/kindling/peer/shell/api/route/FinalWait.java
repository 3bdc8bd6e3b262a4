package org.kindling.peer.shell.api.route;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.shell.PeerAccess;

/** Holds an answer back until finality brings what a client waits for, for a limited time. */
public final class FinalWait<T> {
    private static final long WAIT_MILLIS_MAX = 2_000;
    private static final Set<Confirmation> OPEN =
            EnumSet.of(Confirmation.PENDING, Confirmation.AVAILABLE, Confirmation.JUSTIFIED);

    private final Supplier<Future<T>> lookup;
    private final Predicate<T> isAwaited;
    private final Promise<T> answer = Promise.promise();
    private boolean isOver;

    private FinalWait(Supplier<Future<T>> lookup, Predicate<T> isAwaited) {
        this.isAwaited = isAwaited;
        this.lookup = lookup;
    }

    /** @param loop of the request */
    static Future<TransactionAnswer> of(PeerAccess peer, Context loop, Supplier<Future<TransactionAnswer>> lookup) {
        return until(peer, loop, lookup, found -> !OPEN.contains(found.status()));
    }

    public static <T> Future<T> until(
            PeerAccess peer, Context loop, Supplier<Future<T>> lookup, Predicate<T> isAwaited) {
        FinalWait<T> wait = new FinalWait<>(lookup, isAwaited);
        PeerAccess.Subscription subscription = peer.listen(fact -> {
            if (fact instanceof VotingFact.Finalised) {
                loop.runOnContext(here -> wait.look());
            }
        });
        long timer = loop.owner().setTimer(WAIT_MILLIS_MAX, fired -> {
            wait.isOver = true;
            wait.look();
        });
        wait.look();
        return wait.answer.future().onComplete(done -> {
            subscription.cancel();
            loop.owner().cancelTimer(timer);
        });
    }

    private void look() {
        if (!answer.future().isComplete()) {
            lookup.get().onFailure(answer::tryFail).onSuccess(found -> {
                if (isOver || isAwaited.test(found)) {
                    answer.tryComplete(found);
                }
            });
        }
    }
}
