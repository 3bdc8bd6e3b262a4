package org.kindling.peer.core;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.books.LateStops;
import org.kindling.protocol.Check;

/**
 * A peer as a deterministic state machine: {@link #step} handles one event and returns the resulting actions.
 *
 * <p>Equal events at equal times give equal actions: apart from the objects in the setup there is no clock, thread,
 * socket, disk, logger or randomness.
 *
 * <p>Components, from the network inwards: {@code session} (handshake, limits, penalties), {@code discovery} (peers to
 * dial), {@code gossip} (relay), {@code validation} (signatures), {@code mempool} (waiting transactions), {@code chain}
 * and {@code consensus} (valid blocks, fork choice), {@code sync} (missing blocks). One may read another, but
 * never in a cycle; the handlers in {@code link}, {@code membership}, {@code transaction}, {@code block} and {@code
 * voting} pass events from one to the next.
 */
public final class Peer implements Actor {

    private final PeerComponents components;
    private final Handlers handlers;
    private final Timers timers;
    private final BulkTraffic bulk;
    private final PeerView view;
    private long machineMillis;
    private long nowMillis;
    private Instant wakeAt = Instant.MIN;

    /** @param now start time; no step may be earlier */
    public Peer(PeerSetup setup, StoredState storedState, Instant now) {
        this.machineMillis = now.toEpochMilli();
        this.nowMillis = machineMillis;
        this.components = new PeerComponents(setup, storedState, nowMillis);
        this.handlers = new Handlers(components, storedState, nowMillis);
        this.timers = new Timers(components, handlers);
        this.bulk = new BulkTraffic(components.operations);
        this.view = new CurrentPeerView(components, handlers, () -> nowMillis);
        components.mempool.refuseEarly((state, transaction) -> LateStops.holds(view, state, transaction));
        storedState.base().ifPresent(base -> handlers.snapshotJoin.resume(base, nowMillis));
        handlers.transactions.restore(storedState);
        handlers.records.check(Optional.empty(), "capsule", setup.records(), nowMillis);
    }

    @Override
    public PeerView view() {
        return view;
    }

    /**
     * Handles one event.
     *
     * @param now never earlier than in the previous step
     */
    @Override
    public Step step(Instant now, Event event) {
        return step(now, event, List.of());
    }

    /** Handles one or more submissions in one step, so that they are checked, written and sent together. */
    public Step submit(Instant now, List<Event.Submitted> submissions) {
        return step(now, submissions.get(0), submissions.subList(1, submissions.size()));
    }

    private Step step(Instant now, Event event, List<Event.Submitted> further) {
        long millis = now.toEpochMilli();
        Check.invariant(millis >= machineMillis, "time decreased from %s to %s", machineMillis, millis);
        machineMillis = millis;
        nowMillis = components.time.advanceTo(millis);
        components.chain.advanceTo(nowMillis);
        components.finality.advanceTo(nowMillis);
        components.rest.advanceTo(nowMillis);
        boolean isHeavy = bulk.isHeavyWith(event, nowMillis);
        EventDispatcher dispatcher = new EventDispatcher(components, handlers, nowMillis);
        event.visit(dispatcher);
        for (Event.Submitted submission : further) {
            isHeavy = bulk.isHeavyWith(submission, nowMillis);
            dispatcher.submitted(submission);
        }
        handlers.submissions.checkSubmissions();
        if (event instanceof Event.Submitted && now.isBefore(wakeAt)) {
            // No timer depends on a submission that is refused, or not checked yet.
            return new Step(components.out.drain(), wakeAt);
        }
        boolean isPostponed = isHeavy && timers.canWait(nowMillis);
        if (!isPostponed) {
            timers.wake(nowMillis);
        } else if (BulkTraffic.isOfFiles(event)) {
            timers.wakeFiles(nowMillis);
        }
        List<Action> actions = components.out.drain();
        for (Action action : actions) {
            if (action instanceof Action.Send send) {
                components.sessions.sent(send.link(), send.message(), nowMillis);
            }
        }
        long deadlineMillis = isPostponed ? timers.postponedUntilMillis() : timers.nextDeadlineMillis(nowMillis);
        long wakeMillis = components.time.machineMillis(deadlineMillis, nowMillis);
        wakeAt = Instant.ofEpochMilli(Math.max(wakeMillis, millis + 1));
        return new Step(actions, wakeAt);
    }
}
