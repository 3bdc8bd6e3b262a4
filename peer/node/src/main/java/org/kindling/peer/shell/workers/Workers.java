package org.kindling.peer.shell.workers;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.boundary.Outcome;
import org.kindling.peer.boundary.Work;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * The threads that all peers of one process share: one for each core for urgent work, one with the lowest priority for
 * mining, some for disks, one for snapshots and for reading ahead.
 *
 * <p>Urgent work for blocks and votes goes before other urgent work, such as signatures of gossiped transactions and
 * TLS handshakes.
 *
 * <p>The queues are unbounded. Rationale: every peer limits its own pending work, and dropping any of it would leave
 * the peer waiting forever.
 */
public final class Workers implements AutoCloseable {
    private static final int DISK_THREADS_MAX = 16;
    private static final int FILE_THREADS = 4;
    private static final long IDLE_SECONDS = 30;

    private final ExecutorService urgent;
    private final TwoPriorityQueue<Runnable> urgentTasks = new TwoPriorityQueue<>();
    private final ExecutorService miner;
    private final ElasticPool disks;
    private final ExecutorService background;
    private final ExecutorService files;

    private Workers(int cores) {
        urgent = pool("kindling-worker", cores, Thread.NORM_PRIORITY);
        miner = pool("kindling-miner", 1, Thread.MIN_PRIORITY);
        disks = new ElasticPool(DISK_THREADS_MAX, named("kindling-disk", Thread.NORM_PRIORITY));
        background = pool("kindling-background", 1, Thread.MIN_PRIORITY);
        files = pool("kindling-files", FILE_THREADS, Thread.MIN_PRIORITY);
    }

    /** One thread for each core this process may use. */
    public static Workers ofCores() {
        return new Workers(Runtime.getRuntime().availableProcessors());
    }

    private static ExecutorService pool(String name, int threads, int priority) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name, priority));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @SuppressWarnings("ThreadPriorityCheck") // the platform may ignore priorities
    private static ThreadFactory named(String name, int priority) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = Executors.defaultThreadFactory().newThread(task);
            thread.setName(name + "-" + count.incrementAndGet());
            thread.setPriority(priority);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** @param done receives the result or the exception, exactly one of them, on a worker thread */
    public void compute(Computation computation, BiConsumer<@Nullable ComputationResult, @Nullable Throwable> done) {
        execute(computation::run, done, computation.isUrgent(), computation.isOfChain());
    }

    /** As {@link #compute(Computation, BiConsumer)}. */
    public void compute(Work work, BiConsumer<@Nullable Outcome, @Nullable Throwable> done) {
        execute(work::run, done, work.isUrgent(), false);
    }

    private <T> void execute(
            Function<SignatureRule, T> computation,
            BiConsumer<@Nullable T, @Nullable Throwable> done,
            boolean isUrgent,
            boolean isOfChain) {
        Runnable task = () -> {
            T result;
            try {
                result = computation.apply(SignatureRule.best());
            } catch (RuntimeException | Error bug) {
                done.accept(null, bug);
                return;
            }
            done.accept(result, null);
        };
        if (isUrgent) {
            executeUrgent(task, isOfChain);
        } else {
            miner.execute(task);
        }
    }

    /** Each task adds one turn of a thread, which runs the task that is next by priority. */
    private void executeUrgent(Runnable task, boolean isOfChain) {
        urgentTasks.add(task, isOfChain);
        urgent.execute(() -> urgentTasks.poll().ifPresent(Runnable::run));
    }

    /** For short computations that hold up a peer or a connection. */
    public Executor urgent() {
        return task -> executeUrgent(task, false);
    }

    /** For blocking disk operations. */
    public Executor disks() {
        return disks;
    }

    /** For the contents of files, which must not hold up the ledger's disk operations. */
    public Executor files() {
        return files;
    }

    /** For work that is not urgent; runs one task at a time. */
    public Executor background() {
        return background;
    }

    /** Finishes submitted tasks and accepts no more. */
    @Override
    public void close() {
        urgent.shutdown();
        miner.shutdown();
        disks.shutdown();
        background.shutdown();
        files.shutdown();
    }
}
