package org.kindling.peer.shell;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.core.Peer;
import org.kindling.peer.shell.workers.EventWaits;
import org.kindling.peer.shell.workers.MonotonicClock;

/**
 * Feeds a core its events one at a time and executes the resulting actions. Runs on one event loop.
 *
 * <p>There is one timer. It is replaced only for an earlier time; if it fires too early it is set again. Rationale:
 * nearly every step changes the wake time, and nearly always to a later one.
 */
final class CoreLoop {
    private static final long VIEW_AGE_MILLIS_MAX = 500;

    private final Context context;
    private final ShellLimits limits;
    private final MonotonicClock clock;
    private final Action.Cases executor;
    private final BiConsumer<Event, Throwable> onBug;
    private final Mailbox mailbox;
    private final IdentityHashMap<Event, Promise<Void>> processed = new IdentityHashMap<>();

    /** Submissions in a row; they make one step, at the end of the batch at the latest. Urgent events go first. */
    private final List<Event.Submitted> submissions = new ArrayList<>();

    private @Nullable Peer peer;
    private Instant steppedAt = Instant.EPOCH;
    private Instant wakeAt = Instant.MAX;
    private Instant firesAt = Instant.MAX;
    private long timer = -1;
    private boolean isStopped;
    private final AtomicLong steps = new AtomicLong();

    /**
     * @param executor executes actions
     * @param onBug receives the event and the exception of a step that threw: a bug, after which the core is not
     *     used again
     * @param waits records how long events have waited
     * @param pause runs after each batch of events
     */
    CoreLoop(
            Context context,
            ShellLimits limits,
            MonotonicClock clock,
            Action.Cases executor,
            BiConsumer<Event, Throwable> onBug,
            EventWaits waits,
            Runnable pause) {
        this.context = context;
        this.limits = limits;
        this.clock = clock;
        this.executor = executor;
        this.onBug = onBug;
        this.mailbox = new Mailbox(context, limits, this::take, waits, () -> {
            submit();
            pause.run();
        });
    }

    Mailbox mailbox() {
        return mailbox;
    }

    /** Any thread. */
    long steps() {
        return steps.get();
    }

    /** Starts the core; events already in the mailbox follow its first event. */
    void start(Peer core) {
        peer = core;
        take(new Event.TimerFired());
        mailbox.open();
    }

    PeerView view() {
        if (peer == null || isStopped) {
            throw new PeerStopped("the peer is not running");
        }
        return peer.view();
    }

    /**
     * Runs a query of the view. Rationale: the core knows the time of its last step only, so one that is idle is woken
     * first; else it would report bans that have ended, and finality that has stalled as working.
     */
    <T> Future<T> ask(Function<PeerView, T> question) {
        PeerView view = view();
        if (mailbox.size() > 0 || millisBetween(steppedAt, clock.now()) < VIEW_AGE_MILLIS_MAX) {
            return Future.succeededFuture(question.apply(view));
        }
        Promise<Void> woken = Promise.promise();
        put(new Event.TimerFired(), woken);
        return woken.future().map(done -> question.apply(view()));
    }

    /** Puts an event into the mailbox and completes {@code done} once the core has processed it. */
    void put(Event event, Promise<Void> done) {
        if (isStopped) {
            done.fail(new PeerStopped("the peer is not running"));
            return;
        }
        processed.put(event, done);
        mailbox.put(event);
    }

    /** Tells the core to leave the network; completes at once if the core was never started. */
    void leave(Promise<Void> done) {
        if (peer == null) {
            done.complete();
        } else {
            put(new Event.Instructed(new Instruction.Leave()), done);
        }
    }

    private void take(Event event) {
        if (event instanceof Event.Submitted submission) {
            submissions.add(submission);
        } else {
            if (!Mailbox.isUrgent(event)) {
                submit();
            }
            step(event);
        }
    }

    private void submit() {
        if (!submissions.isEmpty()) {
            step(submissions.get(0));
            submissions.clear();
        }
    }

    private void step(Event event) {
        steppedAt = clock.now();
        // First, or the core would count the jump as time in which it has listened.
        clock.takeJump().ifPresent(millis -> step(new Event.ClockJumped(millis)));
        Peer running = peer;
        if (running == null || isStopped) {
            return;
        }
        try {
            boolean isSubmission = event instanceof Event.Submitted;
            Step step = isSubmission ? running.submit(steppedAt, submissions) : running.step(steppedAt, event);
            steps.addAndGet(isSubmission ? submissions.size() : 1);
            step.actions().forEach(action -> action.visit(executor));
            wakeAt = step.wakeAt();
        } catch (RuntimeException | Error bug) {
            onBug.accept(event, bug);
            return;
        }
        Promise<Void> done = processed.isEmpty() ? null : processed.remove(event);
        if (done != null) {
            done.tryComplete();
        }
        setTimer();
    }

    private void setTimer() {
        if (isStopped || !wakeAt.isBefore(firesAt)) {
            return;
        }
        if (timer >= 0) {
            context.owner().cancelTimer(timer);
        }
        Instant now = clock.now();
        long delay = Math.max(1, Math.min(limits.nodMillis(), millisBetween(now, wakeAt)));
        firesAt = now.plusMillis(delay);
        timer = context.owner().setTimer(clock.timerMillis(delay), fired -> fire());
    }

    private static long millisBetween(Instant now, Instant later) {
        return later.isBefore(now) ? 0 : Duration.between(now, later).toMillis();
    }

    private void fire() {
        long lateNanos = TimeUnit.MILLISECONDS.toNanos(millisBetween(firesAt, clock.now()));
        timer = -1;
        firesAt = Instant.MAX;
        if (isStopped) {
            return;
        }
        boolean isDue = !clock.now().isBefore(wakeAt);
        boolean hasJumped = clock.hasJumped();
        if (isDue || hasJumped) {
            wakeAt = Instant.MAX;
            mailbox.put(new Event.TimerFired(), System.nanoTime() - (hasJumped ? 0 : lateNanos));
        }
        setTimer();
    }

    /** Processes no further events and cancels the timer. */
    void stop() {
        isStopped = true;
        mailbox.close();
        if (timer >= 0) {
            context.owner().cancelTimer(timer);
        }
        processed.values().forEach(done -> done.tryFail(new PeerStopped("the peer has stopped")));
        processed.clear();
    }
}
