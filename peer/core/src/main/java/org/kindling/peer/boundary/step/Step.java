package org.kindling.peer.boundary.step;

import java.time.Instant;
import java.util.List;

/**
 * Result of one event.
 *
 * @param actions to perform in order
 * @param wakeAt when to deliver {@link Event.TimerFired} if no other event comes first; replaces the previous value
 */
public record Step(List<Action> actions, Instant wakeAt) {
    public Step {
        actions = List.copyOf(actions);
    }
}
