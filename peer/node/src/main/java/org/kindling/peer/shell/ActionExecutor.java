package org.kindling.peer.shell;

import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.RecentFailures;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.seed.SeedClient;
import org.kindling.peer.shell.seed.SeedFailure;
import org.kindling.peer.shell.tracker.SignallingClient;
import org.kindling.peer.shell.tracker.StandInTracker;
import org.kindling.peer.shell.tracker.TrackerFailure;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.SignatureRule;

/** Executes the actions of a core with sockets, disk, worker threads, trackers and seeds. Runs on one event loop. */
final class ActionExecutor implements Action.Cases {
    private final Facilities facilities;
    private final Transport transport;
    private final SignallingClient signalling;
    private final SeedClient seeds;
    private final StandInTracker standIn;
    private final DiskWriter disk;
    private final Services services;
    private final BooleanSupplier isIdle;
    private final Consumer<Event> events;
    private final Consumer<Fact> facts;
    private final Consumer<Throwable> bugs;
    private final Set<Future<?>> trackerRequests = new LinkedHashSet<>();

    /**
     * @param isIdle whether no event waits for the core; a brief computation then runs on its thread
     * @param events takes result events, from any thread
     * @param bugs receives what a computation threw, on any thread
     */
    ActionExecutor(
            Facilities facilities,
            Transport transport,
            SignallingClient signalling,
            SeedClient seeds,
            StandInTracker standIn,
            DiskWriter disk,
            Services services,
            BooleanSupplier isIdle,
            Consumer<Event> events,
            Consumer<Fact> facts,
            Consumer<Throwable> bugs) {
        this.facilities = facilities;
        this.transport = transport;
        this.signalling = signalling;
        this.seeds = seeds;
        this.standIn = standIn;
        this.disk = disk;
        this.services = services;
        this.isIdle = isIdle;
        this.events = events;
        this.facts = facts;
        this.bugs = bugs;
    }

    @Override
    public void persist(Action.Persist action) {
        disk.persist(action);
    }

    @Override
    public void send(Action.Send action) {
        transport.send(action.link(), action.message());
    }

    @Override
    public void dial(Action.Dial action) {
        transport.dial(action);
    }

    @Override
    public void openHole(Action.OpenHole action) {
        transport.openHole(action);
    }

    @Override
    public void openSignalling(Action.OpenSignalling action) {
        signalling.open(action.channel());
    }

    @Override
    public void sendSignal(Action.SendSignal action) {
        signalling.send(action.channel(), action.signal());
    }

    @Override
    public void closeSignalling(Action.CloseSignalling action) {
        signalling.close(action.channel());
    }

    @Override
    public void close(Action.Close action) {
        transport.close(action.link());
    }

    @Override
    public void askTracker(Action.AskTracker action) {
        String tracker = action.tracker();
        deliver(
                tracker,
                facilities.trackers().announce(tracker, action.announce()),
                reply -> new Event.TrackerAnswered(tracker, reply));
    }

    @Override
    public void askSwarm(Action.AskSwarm action) {
        String tracker = action.tracker();
        deliver(
                tracker,
                facilities.trackers().announce(TrackerUrl.parse(tracker), action.announce()),
                reply -> new Event.SwarmAnswered(tracker, reply));
    }

    private <T> void deliver(String tracker, Future<T> answer, Function<T, Event> answered) {
        trackerRequests.removeIf(Future::isComplete);
        trackerRequests.add(answer);
        RecentFailures failures = transport.recentFailures();
        answer.onSuccess(reply -> {
                    failures.set(tracker, Optional.empty());
                    events.accept(answered.apply(reply));
                })
                .onFailure(failure -> {
                    Optional<TrackerFailure> known =
                            failure instanceof TrackerFailure named ? Optional.of(named) : Optional.empty();
                    failures.set(tracker, known.flatMap(TrackerFailure::connection));
                    events.accept(new Event.TrackerSilent(
                            tracker,
                            known.map(TrackerFailure::fault)
                                    .orElseGet(() -> Kind.NO_ANSWER.with(String.valueOf(failure.getMessage()))),
                            known.map(TrackerFailure::pauseMillis).orElse(0L)));
                });
    }

    @Override
    public void askSeed(Action.AskSeed action) {
        seeds.ask(action.seed()).onSuccess(events::accept).onFailure(failure -> {
            Optional<SeedFailure> known = failure instanceof SeedFailure named ? Optional.of(named) : Optional.empty();
            transport.recentFailures().set(action.seed().toString(), known.flatMap(SeedFailure::connection));
            events.accept(new Event.SeedSilent(
                    action.seed(),
                    known.map(SeedFailure::reason).orElse(SourceReason.NO_ANSWER),
                    String.valueOf(failure.getMessage())));
        });
    }

    /** Tracker requests without an answer yet. */
    List<Future<?>> unanswered() {
        trackerRequests.removeIf(Future::isComplete);
        return List.copyOf(trackerRequests);
    }

    @Override
    public void serveTracker(Action.ServeTracker action) {
        standIn.serve(action.reached());
    }

    @Override
    public void stopTracker(Action.StopTracker action) {
        standIn.stop();
    }

    @Override
    public void compute(Action.Compute action) {
        if (action.computation().isBrief() && isIdle.getAsBoolean()) {
            events.accept(
                    new Event.Computed(action.token(), action.computation().run(SignatureRule.best())));
            return;
        }
        facilities.workers().compute(action.computation(), (outcome, bug) -> {
            if (outcome != null) {
                events.accept(new Event.Computed(action.token(), outcome));
            } else if (bug != null) {
                bugs.accept(bug);
            }
        });
    }

    @Override
    public void useFiles(Action.UseFiles action) {
        services.find(FileActions.class).ifPresent(files -> files.run(action.task()));
    }

    @Override
    public void answerFiles(Action.AnswerFiles action) {
        services.find(FileActions.class).ifPresent(files -> files.answer(action.number(), action.reply()));
    }

    @Override
    public void report(Action.Report action) {
        facts.accept(action.fact());
    }
}
