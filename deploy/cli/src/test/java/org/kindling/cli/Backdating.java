package org.kindling.cli;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Restarts killed validators in simulated time. They replay the time they missed among themselves, much faster than
 * real time, and store the blocks they make on their real disks. A peer started from such a disk has a chain that no
 * other peer has seen.
 *
 * <p>The validators are cores of real peers that run in the lab.
 */
final class Backdating implements Closeable {
    private static final Duration STRIDE = Duration.ofMillis(100);

    private final Instant since;
    private final Simulation simulation = new Simulation(1, NetworkConditions.fair());
    private final List<Store> stores = new ArrayList<>();
    private final List<PeerFiles> directories = new ArrayList<>();

    /** @param since simulated time at which the validators start */
    Backdating(Instant since) {
        this.since = since;
    }

    /** Adds a validator with the content of its data directory, at the endpoint the others know. */
    void join(Path directory, Endpoint endpoint, KeyPair validator) throws IOException {
        PeerFiles directoryPath = PeerFiles.open(directory, report -> {});
        directories.add(directoryPath);
        if (SigningKeyFile.in(directory)
                .filter(last -> last.key().equals(validator.publicKey()))
                .isEmpty()) {
            new SigningKeyFile(validator.publicKey(), Optional.empty()).writeTo(directory);
        }
        KeyPair key = directoryPath.nodeKey(new SecureRandom());
        NetworkSpec spec = directoryPath.networkSpec().orElseThrow();
        Store store = directoryPath.store(spec, Runnable::run);
        stores.add(store);
        StoredState storedState = store.storedState();
        PeerPlan plan = new PeerPlan(
                spec,
                key,
                Limits.standard(),
                endpoint,
                true,
                List.of(),
                List.of(),
                List.of(),
                true,
                Address.of(validator.publicKey()));
        LabPeer peer = simulation.add(
                plan.votingAs(validator),
                (setup, nothing, now) -> new Writing(new Peer(reading(setup, store), storedState, now), store));
        peer.setClockAhead(Duration.between(Simulation.ORIGIN, since));
    }

    private static PeerSetup reading(PeerSetup setup, Store store) {
        return setup.with(to -> to.archive = store.archive());
    }

    /** Runs until the simulated time is the real time. */
    void catchUp() {
        simulation.peers().forEach(simulation::start);
        while (since.plus(simulation.elapsed()).isBefore(Instant.now())) {
            simulation.run(STRIDE);
        }
    }

    /** Starts the validators and runs for this long, in simulated time. */
    void run(Duration time) {
        simulation.peers().forEach(simulation::start);
        simulation.run(time);
    }

    @Override
    public void close() throws IOException {
        for (Store store : stores) {
            store.close();
        }
        for (PeerFiles directoryPath : directories) {
            directoryPath.close();
        }
    }

    /** Writes what the lab persists to a real disk. */
    private record Writing(Actor inner, Store store) implements Actor {
        @Override
        public Step step(Instant now, Event event) {
            Step step = inner.step(now, event);
            for (Action action : step.actions()) {
                if (action instanceof Action.Persist persist) {
                    try {
                        store.persist(persist.entries());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
            return step;
        }

        @Override
        public PeerView view() {
            return inner.view();
        }
    }
}
