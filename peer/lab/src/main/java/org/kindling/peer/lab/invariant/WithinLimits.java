package org.kindling.peer.lab.invariant;

import java.util.Optional;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.discovery.audit.TrackerProbes;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/** INV-005: links, dials, mempool, address book and the actions of one step stay within their limits. */
final class WithinLimits implements Invariant {
    /** More than a peer with all its links needs at once. */
    static final int ACTIONS_MAX = 4_096;
    /** The extra outbound link that a peer opens while its tip is stale. */
    private static final int STALE_TIP_LINK = 1;

    @Override
    public String name() {
        return "INV-005 limits hold";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        return within(observedStep.step().actions().size(), ACTIONS_MAX, "actions in one step");
    }

    @Override
    public Optional<String> atCheckpoint(LabPeer peer) {
        Limits limits = peer.plan().limits();
        Limits.Links links = limits.links();
        Limits.Discovery discovery = limits.discovery();
        int settledMax = Math.max(links.fullMeshPeers(), Math.max(links.outbound(), links.outboundSmallNetwork()))
                + STALE_TIP_LINK
                + peer.plan().doors().size();
        int outboundMax =
                settledMax + Math.max(discovery.dialsAtOnce(), discovery.repairDials()) + TrackerProbes.PROBES_MAX;
        PeerView view = peer.view().orElseThrow();
        int settled = (int) view.links().stream()
                .filter(link -> link.direction() == Direction.OUTBOUND)
                .count();
        return within(settled, settledMax, "settled outbound links")
                .or(() -> within(peer.links(Direction.OUTBOUND), outboundMax, "outbound links and dials"))
                .or(() ->
                        within(peer.links(Direction.INBOUND), links.inbound() + links.unsettledMax(), "inbound links"))
                .or(() -> within(view.mempoolSize(), limits.mempool().transactionsMax(), "transactions in the mempool"))
                .or(() -> within(view.neighbourhood().known(), discovery.knownMax(), "known peers"))
                .or(() -> within(view.neighbourhood().remembered(), discovery.triedMax(), "tried peers"));
    }

    private static Optional<String> within(int count, int most, String what) {
        return count <= most ? Optional.empty() : Optional.of("has " + count + " " + what + ", at most " + most);
    }
}
