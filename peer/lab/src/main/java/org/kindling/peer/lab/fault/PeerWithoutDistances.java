package org.kindling.peer.lab.fault;

import java.time.Instant;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.protocol.message.Message;

/** A peer that does not tell which validators it reaches, as releases up to 0.4. */
public record PeerWithoutDistances(Actor inner) implements Actor {
    @Override
    public Step step(Instant now, Event event) {
        Step step = inner.step(now, event);
        List<Action> actions = step.actions().stream()
                .filter(action -> !(action instanceof Action.Send send && send.message() instanceof Message.Distances))
                .toList();
        return new Step(actions, step.wakeAt());
    }

    @Override
    public PeerView view() {
        return inner.view();
    }
}
