package org.kindling.peer.lab.engine;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.lab.model.PeerFactory;

/** An actor that returns the actions a test sets and records all events. */
final class ScriptedPeer implements Actor {
    record Received(Instant at, Event event) {}

    final List<Received> log = new ArrayList<>();
    private final List<Action> next = new ArrayList<>();
    private BiFunction<Instant, Event, List<Action>> handler = (now, event) -> List.of();
    private Instant wakeAt = Instant.MAX;
    StoredState storedState = StoredState.nothing();

    /** Actions of the next step, besides those of the event handler. */
    void performNext(Action... actions) {
        next.addAll(List.of(actions));
    }

    /** Sets the handler that is called for every event. */
    void handler(BiFunction<Instant, Event, List<Action>> other) {
        handler = other;
    }

    void wakeAt(Instant other) {
        wakeAt = other;
    }

    /** A factory that returns this actor at every start. */
    PeerFactory peerFactory() {
        return (setup, found, now) -> {
            storedState = found;
            return this;
        };
    }

    <E extends Event> List<E> all(Class<E> kind) {
        return events().filter(kind::isInstance).map(kind::cast).toList();
    }

    private Stream<Event> events() {
        return log.stream().map(Received::event);
    }

    /** When the first event of this kind arrived. */
    Instant whenFirst(Class<? extends Event> kind) {
        return log.stream()
                .filter(received -> kind.isInstance(received.event()))
                .findFirst()
                .orElseThrow()
                .at();
    }

    @Override
    public Step step(Instant now, Event event) {
        log.add(new Received(now, event));
        List<Action> actions = new ArrayList<>(next);
        next.clear();
        actions.addAll(handler.apply(now, event));
        return new Step(actions, wakeAt);
    }

    @Override
    public PeerView view() {
        throw new UnsupportedOperationException("a scripted peer has no view");
    }
}
