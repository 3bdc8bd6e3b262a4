package org.kindling.peer.boundary.step;

import java.time.Instant;
import org.kindling.peer.boundary.PeerView;

/**
 * A participant driven by events: the production peer, an adversary that wraps it, or a few lines in a test.
 *
 * <p>Rationale: runtimes depend only on this interface, so results from the lab hold for every implementation, and an
 * adversary from the lab can take part in a real network.
 */
public interface Actor {
    /** Handles one event. All events arrive through this method, on one thread. */
    Step step(Instant now, Event event);

    /** Read access between two steps. */
    PeerView view();
}
