package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/**
 * Keeps the index on the best chain, a few blocks at a time, and answers queries of it: at most one thread of a shared
 * pool at a time.
 *
 * <p>Rationale: a transaction is acknowledged as soon as it is written, which must not wait for the index.
 */
final class IndexFollower {
    private static final int BLOCKS_AT_ONCE = 64;

    private final Index index;
    private final Executor threads;
    private final Executor later;
    private final Consumer<Throwable> bugs;
    private final ArrayDeque<Query<?>> queries = new ArrayDeque<>();
    private final Promise<Void> idle = Promise.promise();
    private @Nullable Hash tip;
    private boolean isBusy;
    /** Whether a later start is planned. */
    private boolean isDue;

    /** Whether the tip has moved or blocks were written since the present turn began. */
    private boolean hasNews;

    private boolean isStopping;

    /** A query of the index and where its result goes. */
    record Query<T>(Function<Index, T> query, Promise<T> answer) {
        void ask(Index index) {
            try {
                answer.complete(query.apply(index));
            } catch (RuntimeException failure) {
                answer.tryFail(failure);
            } catch (Error bug) {
                answer.tryFail(bug);
                throw bug;
            }
        }
    }

    /**
     * @param later runs tasks after a pause, in which a new block is checked and passed on
     * @param bugs receives exceptions that only a bug causes, on a thread of the pool
     */
    IndexFollower(Index index, Executor threads, Executor later, Consumer<Throwable> bugs) {
        this.index = index;
        this.threads = threads;
        this.later = later;
        this.bugs = bugs;
    }

    /** Follows the chain that ends in this block, as far as it is written. */
    synchronized void follow(Hash newTip) {
        tip = newTip;
        startLater();
    }

    /** More blocks are written. */
    synchronized void written() {
        if (tip != null) {
            startLater();
        }
    }

    private void startLater() {
        if (isBusy) {
            hasNews = true;
        } else if (!isDue) {
            isDue = true;
            later.execute(this::startNow);
        }
    }

    private synchronized void startNow() {
        isDue = false;
        if (tip != null) {
            start();
        }
    }

    synchronized void ask(Query<?> query) {
        queries.add(query);
        start();
    }

    synchronized int waiting() {
        return queries.size();
    }

    /** Answers the waiting queries, and completes when the index is not used any more. */
    synchronized Future<Void> stop() {
        tip = null;
        isStopping = true;
        if (!isBusy) {
            idle.tryComplete();
        }
        return idle.future();
    }

    /** As {@link #stop}, but the waiting queries fail. */
    synchronized Future<Void> kill() {
        queries.forEach(query -> query.answer().fail(new PeerStopped("the peer was killed")));
        queries.clear();
        return stop();
    }

    private void start() {
        if (!isBusy) {
            isBusy = true;
            run();
        }
    }

    /** If the pool accepts no more work, this thread does the rest. */
    private void run() {
        try {
            threads.execute(this::work);
        } catch (RejectedExecutionException poolClosed) {
            tip = null;
            work();
        }
    }

    /** One turn; each is a task of its own, so that many peers share the pool fairly. */
    private void work() {
        boolean isFollowing = false;
        // Taken first: a query that arrives meanwhile may expect a later tip.
        Query<?> query = next();
        try {
            isFollowing = indexSome();
            if (query != null) {
                query.ask(index);
            }
        } catch (RuntimeException | Error bug) {
            if (query != null) {
                query.answer().tryFail(bug);
            }
            bugs.accept(bug);
        }
        finish(isFollowing);
    }

    private synchronized @Nullable Query<?> next() {
        return queries.poll();
    }

    private synchronized void finish(boolean isFollowing) {
        if (isFollowing && !isStopping || !queries.isEmpty()) {
            run();
            return;
        }
        isBusy = false;
        if (isStopping) {
            idle.tryComplete();
        } else if (hasNews && tip != null) {
            startLater();
        }
    }

    /** @return whether there is more to index right away */
    private boolean indexSome() {
        Hash target = target();
        if (target == null) {
            return false;
        }
        Height before = index.height();
        boolean isThere = index.follow(target, BLOCKS_AT_ONCE);
        return !isThere && !index.height().equals(before);
    }

    private synchronized @Nullable Hash target() {
        hasNews = false;
        return tip;
    }
}
