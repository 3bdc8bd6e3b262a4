package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Door;

final class InboundLimitTest {
    private static final int PEERS = 12;

    private final Simulation simulation = new Simulation(7, NetworkConditions.fair());
    private final Participants participants = new Participants(simulation.random(), PEERS, ConsensusSetup.BY_WORK);

    /** The same peer with room for one inbound link. */
    private static PeerPlan withOneInboundLink(PeerPlan plan) {
        Limits limits = Limits.standard();
        return plan.with(to -> to.limits = limits.withLinks(limits.links().with(links -> links.inbound = 1)));
    }

    private LabPeer add(PeerPlan plan) {
        LabPeer peer = simulation.add(plan, Peer::new);
        simulation.start(peer);
        return peer;
    }

    @Test
    void aPeerRefusedByAFullPeerConnectsElsewhere() {
        LabPeer full = add(withOneInboundLink(participants.newcomer(0, List.of())));
        List<Door> capsule = List.of(new Door(full.node(), full.plan().endpoint()));
        for (int i = 1; i < PEERS; i++) {
            add(participants.newcomer(i, capsule));
        }
        simulation.run(Duration.ofMinutes(2));

        LabPeer newcomer = add(participants.newcomer(PEERS, capsule));
        simulation.run(Duration.ofSeconds(1));

        PeerView.Neighbourhood neighbourhood = newcomer.view().orElseThrow().neighbourhood();
        assertThat(neighbourhood.known()).as("the full peer and eight others").isGreaterThanOrEqualTo(9);
        assertThat(neighbourhood.refusals()).anySatisfy(refusal -> {
            assertThat(refusal.endpoint()).isEqualTo(full.plan().endpoint());
            assertThat(refusal.reason()).isEqualTo("they said: " + Fault.FULL.text());
            assertThat(refusal.remedy()).isEqualTo(Fault.FULL.remedy());
            assertThat(refusal.end()).isEqualTo(LinkEnd.of(LinkEnd.Kind.CLOSED_BY_REMOTE, Fault.FULL));
        });
        simulation.run(Duration.ofSeconds(5));
        assertThat(newcomer.view().orElseThrow().links()).hasSizeGreaterThanOrEqualTo(8);
    }
}
