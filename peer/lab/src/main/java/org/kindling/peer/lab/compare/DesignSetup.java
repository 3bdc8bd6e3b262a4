package org.kindling.peer.lab.compare;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerFactory;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Voting;

/** What the simulated peers of one design know, and how they start. */
record DesignSetup(Design design) {
    static final String TRACKER = "http://tracker.lab";

    private static final int VALIDATORS_MAX = 20;
    private static final int DOORS = 4;

    int validators(int members) {
        return design == Design.CLIENT_SERVER ? 1 : Math.min(members, VALIDATORS_MAX);
    }

    Participants participants(Simulation simulation, int members) {
        return new Participants(
                simulation.random(),
                members,
                new ConsensusSetup(validators(members), Comparison.SLOT_MILLIS, Voting.Stall.WAIT));
    }

    /** Starts the first peers of a network. */
    void start(Simulation simulation, List<PeerPlan> plans) {
        List<Door> doors = design == Design.PURE ? invitation(plans.stream()) : List.of();
        plans.forEach(each -> simulation.add(each.withDoors(doors), factory()));
        if (design == Design.STRUCTURED) {
            simulation.hashTable().startEntryNode();
        }
        simulation.peers().forEach(simulation::start);
    }

    /** Names some of these members, those that can be dialled first. */
    static List<Door> invitation(Stream<PeerPlan> hosts) {
        return hosts.sorted(Comparator.comparing(
                        host -> !host.home().map(HomeKind::isDialable).orElse(true)))
                .limit(DOORS)
                .map(host -> new Door(NodeId.of(host.key().publicKey()), host.endpoint()))
                .toList();
    }

    List<String> trackers() {
        return design.hasTracker() ? List.of(TRACKER) : List.of();
    }

    List<Seed> seeds() {
        return design == Design.STRUCTURED ? List.of(Seed.DHT) : List.of();
    }

    PeerFactory factory() {
        return design == Design.TRACKER_ONLY
                ? (setup, recovered, now) -> new TrackerOnlyPeer(new Peer(setup, recovered, now))
                : Peer::new;
    }
}
