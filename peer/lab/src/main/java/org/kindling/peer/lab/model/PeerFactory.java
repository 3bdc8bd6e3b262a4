package org.kindling.peer.lab.model;

import java.time.Instant;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;

/** Creates the process of a simulated peer, at its first start and after every crash. */
@FunctionalInterface
public interface PeerFactory {
    /** @param storedState what the disk holds */
    Actor of(PeerSetup setup, StoredState storedState, Instant now);
}
