package org.kindling.peer.lab.scenario.setup;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.FalseValidator;
import org.kindling.peer.lab.fault.LyingPeer;
import org.kindling.peer.lab.model.PeerFactory;
import org.kindling.protocol.identity.NodeId;

/** The Byzantine peers of a run, to which no invariant applies. */
public final class UntrustedPeers {
    private final Simulation simulation;
    private final Participants participants;
    private final int founders;
    private final List<LyingPeer> liars = new ArrayList<>();
    private final Set<NodeId> nodes = new LinkedHashSet<>();

    public UntrustedPeers(Simulation simulation, Participants participants, int founders) {
        this.simulation = simulation;
        this.participants = participants;
        this.founders = founders;
    }

    /**
     * Creates the Byzantine founder with this index: a {@link FalseValidator} where validators vote, else a
     * {@link LyingPeer}.
     */
    public PeerFactory peerFactory(int index) {
        if (participants.spec().voting().isOn()) {
            FalseValidator.Vice vice =
                    (founders - index) % 2 == 1 ? FalseValidator.Vice.TWO_VOTES : FalseValidator.Vice.INVENTED_STATES;
            return (setup, recovered, now) -> new FalseValidator(
                    new Peer(setup, recovered, now),
                    setup,
                    vice,
                    simulation.random().stream("lies", index),
                    simulation.faultCounts(),
                    now);
        }
        return (setup, recovered, now) -> {
            LyingPeer lyingPeer = new LyingPeer(
                    new Peer(setup, recovered, now),
                    setup,
                    participants.owners().get(0).publicKey(),
                    simulation.random().stream("lies", index),
                    simulation.faultCounts(),
                    now);
            liars.add(lyingPeer);
            return lyingPeer;
        };
    }

    public void add(LabPeer peer) {
        nodes.add(peer.node());
    }

    public boolean contains(NodeId node) {
        return nodes.contains(node);
    }

    public Set<NodeId> nodes() {
        return nodes;
    }

    /** The lying peers, one for each start. */
    public List<LyingPeer> liars() {
        return liars;
    }
}
