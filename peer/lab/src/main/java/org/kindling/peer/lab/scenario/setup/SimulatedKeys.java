package org.kindling.peer.lab.scenario.setup;

import org.kindling.peer.lab.engine.Simulation;
import org.kindling.protocol.crypto.KeyPair;

/** Keys of simulated people, from the random numbers of the run. */
public final class SimulatedKeys {
    private SimulatedKeys() {}

    /** A new key; the first one of a run is always the same, and so is each later one. */
    public static KeyPair next(Simulation simulation) {
        return SimulatedSpec.key(simulation.random().stream("people " + simulation.steps()));
    }
}
