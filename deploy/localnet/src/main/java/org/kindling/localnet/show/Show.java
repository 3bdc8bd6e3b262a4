package org.kindling.localnet.show;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the comparison: the clock, the actions of viewers, one after the other, and new networks at a restart. */
public final class Show implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Show.class);
    /** Also the time between two payments in each network. */
    private static final long TICK_MILLIS = 250;

    private static final int TICKS_A_FRAME = 2;
    /** Ticks between two updates of a network of another command while no page is open and no payment is timed. */
    private static final int TICKS_UNWATCHED = 20;

    private final Supplier<ShowRun> runs;
    private final Consumer<String> frames;
    private final BooleanSupplier isWatched;
    private final ExecutorService workers = Executors.newCachedThreadPool(daemons("show-worker"));
    private final ExecutorService actions = Executors.newSingleThreadExecutor(daemons("show-actions"));
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(daemons("show-clock"));
    private volatile ShowRun run;
    private final Stopper stopper = new Stopper();
    private int ticks;

    /**
     * @param runs creates networks that are not started
     * @param frames receives the state as JSON twice a second
     * @param isWatched whether anybody reads the frames
     */
    public Show(Function<Executor, ShowRun> runs, Consumer<String> frames, BooleanSupplier isWatched) {
        this.runs = () -> runs.apply(workers);
        this.frames = frames;
        this.isWatched = isWatched;
        this.run = this.runs.get();
    }

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Returns when all networks run. */
    public void start(Consumer<String> progress) {
        startClock();
        run.start(progress, stopper);
    }

    /** For networks that run already. */
    void startClock() {
        ScheduledFuture<?> unused = clock.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        ticks++;
        if (!run.isRepeatable()
                && !isWatched.getAsBoolean()
                && !run.hasYoungPayments()
                && ticks % TICKS_UNWATCHED != 0) {
            return;
        }
        try {
            run.tick();
            if (ticks % TICKS_A_FRAME == 0) {
                frames.accept(run.frame().encode());
            }
        } catch (RuntimeException bug) {
            LOG.error("the state of the networks could not be read", bug);
        }
    }

    boolean offers(ShowAction action) {
        return run.isRepeatable() || !action.needsOwnNetworks();
    }

    /** Queues an action; false while the networks start. */
    boolean perform(ShowAction action) {
        if (!run.isStarted() || !offers(action)) {
            return false;
        }
        actions.execute(() -> {
            if (action == ShowAction.RESTART) {
                restart();
            } else {
                run.perform(action);
            }
        });
        return true;
    }

    private void restart() {
        ShowRun old = run;
        run = runs.get();
        old.close();
        try {
            run.start(message -> {}, stopper);
        } catch (StartFailed e) {
            LOG.error("the networks did not start again: {}", e.getMessage());
        }
    }

    String history() {
        return run.history();
    }

    String invitation() {
        return run.invitation();
    }

    /** Ends a start that has not finished; called from another thread. */
    public void abort() {
        stopper.stop();
    }

    @Override
    public void close() {
        abort();
        clock.shutdownNow();
        actions.shutdownNow();
        run.close();
        workers.shutdownNow();
    }
}
