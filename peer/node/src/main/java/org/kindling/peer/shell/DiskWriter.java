package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;

/**
 * Writes everything of one peer: at most one thread of a shared pool at a time, in the order requested.
 *
 * <p>Requests that arrive during a write are written together, with one sync (group commit). The index is kept by an
 * {@link IndexFollower}, which gets a query once everything requested before it is written.
 *
 * <p>If the pool accepts no more work, the thread that closes this writer does the rest. Rationale: the files must be
 * closed cleanly whatever was shut down first.
 */
final class DiskWriter {
    private final Store store;
    private final Executor threads;
    private final int questionsMax;
    private final Consumer<LastSigned> signatures;
    private final Consumer<Event> answers;
    private final Consumer<Throwable> bugs;
    private final ArrayDeque<Action.Persist> waiting = new ArrayDeque<>();
    /** Queries that were asked after the waiting writes. */
    private final ArrayDeque<IndexFollower.Query<?>> queries = new ArrayDeque<>();

    private final IndexFollower follower;
    private final Promise<Void> closed = Promise.promise();
    private boolean isBusy;
    private boolean isClosing;
    private boolean isKilled;

    /**
     * @param later runs tasks of the index after a pause
     * @param questionsMax queries that may wait; one more is refused
     * @param signatures receives what the validator is about to sign, after it is written and before that is answered
     * @param answers receives {@link Event.Persisted} and {@link Event.PersistFailed}, on a thread of the pool
     * @param bugs receives exceptions that only a bug causes, on a thread of the pool
     */
    DiskWriter(
            Store store,
            Executor threads,
            Executor later,
            int questionsMax,
            Consumer<LastSigned> signatures,
            Consumer<Event> answers,
            Consumer<Throwable> bugs) {
        this.store = store;
        this.threads = threads;
        this.questionsMax = questionsMax;
        this.signatures = signatures;
        this.answers = answers;
        this.bugs = bugs;
        this.follower = new IndexFollower(store.index(), threads, later, bugs);
    }

    synchronized void persist(Action.Persist action) {
        waiting.add(action);
        start();
    }

    /** Makes the index follow the chain that ends in this block. */
    synchronized void follow(Hash newTip) {
        if (!isClosing) {
            follower.follow(newTip);
        }
    }

    /** Queries the index; without other work pending, after it has reached the block last given to {@link #follow}. */
    synchronized <T> void ask(Function<Index, T> query, Promise<T> answer) {
        if (isClosing) {
            answer.fail(new PeerStopped("the files are closed"));
        } else if (queries.size() + follower.waiting() >= questionsMax) {
            answer.fail(new PeerBusy(questionsMax + " queries are waiting for the disk already; try again"));
        } else {
            IndexFollower.Query<T> asked = new IndexFollower.Query<>(query, answer);
            if (isBusy) {
                queries.add(asked);
            } else {
                follower.ask(asked);
            }
        }
    }

    /** Writes what is pending, then closes the files. */
    synchronized Future<Void> close() {
        isClosing = true;
        startOrWorkHere();
        return closed.future();
    }

    /**
     * Discards what is pending and closes the files without marking them as cleanly closed.
     *
     * @return completes when no write is under way any more
     */
    synchronized Future<Void> kill() {
        isClosing = true;
        isKilled = true;
        waiting.clear();
        queries.forEach(follower::ask);
        queries.clear();
        startOrWorkHere();
        return closed.future();
    }

    private void start() {
        if (isBusy) {
            return;
        }
        isBusy = true;
        try {
            threads.execute(this::work);
        } catch (RejectedExecutionException poolClosed) {
            isBusy = false;
            throw poolClosed;
        }
    }

    private void startOrWorkHere() {
        try {
            start();
        } catch (RejectedExecutionException poolClosed) {
            isBusy = true;
            work();
        }
    }

    private void work() {
        try {
            boolean isLast = false;
            while (!isLast) {
                Turn turn = takeTurn();
                write(turn.group());
                follower.written();
                turn.queries().forEach(follower::ask);
                isLast = isDone();
            }
        } catch (RuntimeException | Error bug) {
            fail(bug);
        }
    }

    private void fail(Throwable bug) {
        boolean isLast;
        synchronized (this) {
            isBusy = isClosing;
            isLast = isClosing;
        }
        bugs.accept(bug);
        if (isLast) {
            closeFiles();
        }
    }

    /** Everything requested up to one moment: the queries follow when the group is written. */
    private record Turn(List<Action.Persist> group, List<IndexFollower.Query<?>> queries) {}

    private synchronized Turn takeTurn() {
        Turn turn = new Turn(List.copyOf(waiting), List.copyOf(queries));
        waiting.clear();
        queries.clear();
        return turn;
    }

    private void write(List<Action.Persist> group) {
        if (group.isEmpty()) {
            return;
        }
        List<List<StoredEntry>> entries = new ArrayList<>();
        group.forEach(action -> entries.add(action.entries()));
        try {
            store.persistAll(entries);
        } catch (IOException | RuntimeException failure) {
            String reason = String.valueOf(failure.getMessage());
            StorageFault cause = store.faultOf(failure);
            group.forEach(action -> answers.accept(new Event.PersistFailed(action.token(), cause, reason)));
            return;
        }
        for (Action.Persist action : group) {
            for (StoredEntry entry : action.entries()) {
                // No vote follows the note of a second signer.
                if (entry instanceof StoredEntry.ValidatorSigned vote
                        && !vote.signed().hasTwin()) {
                    signatures.accept(vote.signed());
                }
            }
            answers.accept(new Event.Persisted(action.token()));
        }
    }

    private boolean isDone() {
        synchronized (this) {
            if (!waiting.isEmpty() || !queries.isEmpty()) {
                return false;
            }
            isBusy = isClosing;
            if (!isClosing) {
                return true;
            }
        }
        closeFiles();
        return true;
    }

    private void closeFiles() {
        boolean isHasty = wasKilled();
        (isHasty ? follower.kill() : follower.stop()).onComplete(_ -> closeFiles(isHasty));
    }

    private void closeFiles(boolean isHasty) {
        try {
            if (isHasty) {
                store.abandon();
            } else {
                store.close();
            }
            closed.tryComplete();
        } catch (IOException | RuntimeException | Error failure) {
            closed.tryFail(failure);
        }
    }

    private synchronized boolean wasKilled() {
        return isKilled;
    }
}
