package org.kindling.peer.lab.engine;

import java.time.Instant;
import org.kindling.peer.boundary.Actor;
import org.kindling.peer.boundary.PeerSetup;
import org.kindling.peer.boundary.RecoveredState;

/** Creates the process of a simulated peer, at its first start and after every crash. */
@FunctionalInterface
public interface PeerFactory {
    /** @param recoveredState what the disk holds */
    Actor of(PeerSetup setup, RecoveredState recoveredState, Instant now);
}
