package org.kindling.localnet.show;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.protocol.identity.Capsule;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the comparison: the clock, the actions of viewers, one after the other, and new networks at a restart. */
final class Show implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Show.class);
    /** Also the time between two payments in each network. */
    private static final long TICK_MILLIS = 250;

    private static final int TICKS_A_FRAME = 2;
    private static final int LAST_ACTION_SECONDS = 10;
    /** Ticks between two lines about a file. */
    private static final int TICKS_A_LINE = 8;
    /** Ticks between two updates of a network of another command while no page is open and no payment is timed. */
    private static final int TICKS_UNWATCHED = 20;

    private final Supplier<ShowRun> runs;
    private final ExecutorService workers = Executors.newCachedThreadPool(Daemons.named("show-worker"));
    private final ExecutorService actions = Executors.newSingleThreadExecutor(Daemons.named("show-actions"));
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("show-clock"));
    private volatile ShowRun run;
    private final Stopper stopper;
    private volatile Consumer<String> terminal = message -> {};
    private int ticks;

    /**
     * @param runs creates networks that are not started
     * @param stopper ends a start that has not finished
     */
    Show(Function<Executor, ShowRun> runs, Stopper stopper) {
        this.runs = () -> runs.apply(workers);
        this.stopper = stopper;
        this.run = this.runs.get();
    }

    /** Returns when all networks run; later, the progress of files is reported too. */
    void start(Consumer<String> progress) {
        terminal = progress;
        run.start(progress, stopper);
    }

    /** Sends a frame to the viewers twice a second. */
    void startClock(ShowServer viewers) {
        ScheduledFuture<?> _ = clock.scheduleWithFixedDelay(() -> tick(viewers), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick(ShowServer viewers) {
        ticks++;
        if (!run.isRepeatable() && !viewers.isWatched() && !run.hasYoungPayments() && ticks % TICKS_UNWATCHED != 0) {
            return;
        }
        try {
            run.tick();
            if (ticks % TICKS_A_FRAME == 0) {
                viewers.send(run.frame());
            }
            if (ticks % TICKS_A_LINE == 0) {
                run.fileNews().forEach(terminal);
            }
            if (run.isHalfway()) {
                actions.execute(this::killOriginIfHalfway);
            }
        } catch (RuntimeException bug) {
            LOG.error("the state of the networks could not be read", bug);
        }
    }

    /** Asks again, because another file or another run may have come first. */
    private void killOriginIfHalfway() {
        if (run.isHalfway()) {
            run.killOrigin();
        }
    }

    /** Whether the page has started the networks. Only then may it use their accounts, or replace a part of them. */
    boolean isRepeatable() {
        return run.isRepeatable();
    }

    boolean offers(Kind action) {
        return isRepeatable()
                || !Set.of(Kind.DOUBLE_SPEND, Kind.LYING_TRACKER, Kind.CENSOR, Kind.WITHHOLD_VOTES)
                        .contains(action);
    }

    /** Queues an action; false while the networks start. */
    boolean perform(Kind action) {
        return queue(() -> run.perform(action));
    }

    /** Queues a file for all members; false while the networks start. */
    boolean sendFile() {
        return queue(() -> run.sendFile());
    }

    /** Queues the end of its origin before the halfway time; false while the networks start. */
    boolean killOrigin() {
        return queue(() -> run.killOrigin());
    }

    /** Queues the end of all servers and peers; false while the networks start. */
    boolean blackOut() {
        return queue(() -> run.blackOut());
    }

    /** Queues the start of new networks; false while the networks start. */
    boolean restart() {
        return queue(this::replaceRun);
    }

    private boolean queue(Runnable action) {
        boolean isStarted = run.isStarted();
        if (isStarted) {
            actions.execute(action);
        }
        return isStarted;
    }

    private void replaceRun() {
        ShowRun old = run;
        run = runs.get();
        old.close();
        try {
            run.start(message -> {}, stopper);
        } catch (StartFailed e) {
            LOG.error("the networks did not start again: {}", e.getMessage());
        }
    }

    PageFrame.History history() {
        return run.history();
    }

    Optional<Capsule> invitation() {
        return run.invitation();
    }

    @Override
    public void close() {
        stopper.stop();
        clock.shutdownNow();
        actions.shutdownNow();
        // A newcomer that is still starting would not be stopped with its network.
        try {
            actions.awaitTermination(LAST_ACTION_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        run.close();
        workers.shutdownNow();
    }
}
