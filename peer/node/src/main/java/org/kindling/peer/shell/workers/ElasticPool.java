package org.kindling.peer.shell.workers;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Runs a limited number of tasks at once and queues the others; starts a thread only if no idle one exists.
 *
 * <p>Rationale: a fixed pool of the JDK starts a thread for every task until it is full, and uses them in turn. Each
 * then keeps its stack and its buffers, even if only one task ever runs at a time.
 */
final class ElasticPool implements Executor {
    private final ExecutorService threads;
    private final int runningMax;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    ElasticPool(int runningMax, ThreadFactory factory) {
        this.threads = Executors.newCachedThreadPool(factory);
        this.runningMax = runningMax;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (threads.isShutdown()) {
            throw new RejectedExecutionException("the pool is shut down");
        }
        if (running < runningMax) {
            threads.execute(() -> runFrom(task));
            running++;
        } else {
            waiting.add(task);
        }
    }

    private void runFrom(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            try {
                task.run();
            } catch (RuntimeException | Error bug) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, bug);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        Runnable task = waiting.poll();
        running -= task == null ? 1 : 0;
        return task;
    }

    /** Finishes submitted tasks and accepts no more. */
    synchronized void shutdown() {
        threads.shutdown();
    }
}
