package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;

final class WrongAddressesTest {
    private static final String TRACKER = "http://tracker.lab";
    private static final int PEERS = 12;
    private static final List<List<Endpoint>> WRONG_ENDPOINTS =
            List.of(List.of(), List.of(new Endpoint("0.0.0.0", 7_000)), List.of(new Endpoint("127.0.0.1", 7_000)));

    private final List<LabPeer> misconfigured = new ArrayList<>();

    private void populate(Simulation simulation, List<String> trackers) {
        Participants participants = new Participants(simulation.random(), PEERS, ConsensusSetup.BY_WORK);
        List<Door> doors = List.of();
        if (trackers.isEmpty()) {
            LabPeer first = simulation.add(participants.newcomer(0, List.of()), Peer::new);
            simulation.start(first);
            doors = List.of(new Door(first.node(), first.plan().endpoint()));
        }
        for (int i = 1; i < PEERS; i++) {
            List<Endpoint> advertised = WRONG_ENDPOINTS.get(i % WRONG_ENDPOINTS.size());
            LabPeer peer =
                    simulation.add(participants.newcomer(i, trackers, doors).advertising(advertised), Peer::new);
            simulation.start(peer);
            misconfigured.add(peer);
        }
    }

    private static PeerView view(LabPeer peer) {
        return peer.view().orElseThrow();
    }

    private static boolean isCorrected(LabPeer peer) {
        return view(peer).self().endpoints().equals(List.of(peer.plan().endpoint()));
    }

    private static boolean hasInboundLink(LabPeer peer) {
        return view(peer).links().stream().anyMatch(link -> link.direction() == Direction.INBOUND);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void misconfiguredPeersLearnTheirEndpointFromOneDoor(long seed) {
        Simulation simulation = new Simulation(seed, NetworkConditions.fair());
        populate(simulation, List.of());
        assertThat(misconfigured).noneMatch(WrongAddressesTest::isCorrected);

        simulation.run(Duration.ofMinutes(5));

        assertThat(misconfigured).allMatch(WrongAddressesTest::isCorrected);
        assertThat(misconfigured).filteredOn(WrongAddressesTest::hasInboundLink).hasSizeGreaterThan(PEERS / 2);
        assertThat(Partitions.count(simulation, simulation.living())).isOne();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void misconfiguredPeersLearnTheirEndpointFromATracker(long seed) {
        Simulation simulation = new Simulation(seed, NetworkConditions.fair());
        simulation.addTracker(TRACKER);
        populate(simulation, List.of(TRACKER));
        assertThat(misconfigured).noneMatch(WrongAddressesTest::isCorrected);

        simulation.run(Duration.ofMinutes(2));

        assertThat(misconfigured).allMatch(WrongAddressesTest::isCorrected);
        assertThat(misconfigured).filteredOn(WrongAddressesTest::hasInboundLink).hasSizeGreaterThan(PEERS / 2);
        assertThat(Partitions.count(simulation, simulation.living())).isOne();
    }

    @Test
    void anUnreachablePeerIsReportedAfterTenMinutes() {
        Simulation simulation = new Simulation(6, NetworkConditions.fair());
        Participants participants = new Participants(simulation.random(), PEERS, ConsensusSetup.BY_WORK);
        LabPeer first = simulation.add(participants.newcomer(0, List.of()), Peer::new);
        simulation.start(first);
        List<Door> door = List.of(new Door(first.node(), first.plan().endpoint()));
        for (int i = 1; i < PEERS; i++) {
            simulation.start(simulation.add(participants.newcomer(i, door), Peer::new));
        }
        LabPeer behindNat = simulation.add(participants.unreachable(PEERS, door), Peer::new);
        simulation.start(behindNat);

        simulation.run(Duration.ofMinutes(12));

        assertThat(view(behindNat).links()).hasSizeGreaterThanOrEqualTo(4);
        assertThat(reachability(behindNat))
                .startsWith("no peer has connected to this one for 1")
                .contains("--listen");
        assertThat(reachability(first)).isEqualTo("others have called this peer");
    }

    private static String reachability(LabPeer peer) {
        return view(peer).neighbourhood().sources().stream()
                .filter(source -> source.kind().equals("reachability"))
                .findFirst()
                .orElseThrow()
                .state();
    }
}
