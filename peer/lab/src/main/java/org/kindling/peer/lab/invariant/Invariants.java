package org.kindling.peer.lab.invariant;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The catalogue in docs/invariants.md. INV-007 compares two runs and INV-010 concerns the tracker audit; both have
 * tests of their own.
 */
public final class Invariants {
    private Invariants() {}

    /**
     * All invariants that can be checked within one run. They keep state, so each run needs new ones.
     *
     * @param addresses all addresses that can hold units; may grow during the run
     * @param faultCounts the faults of this run so far
     */
    public static List<Invariant> all(
            NetworkSpec spec, List<Address> addresses, Predicate<NodeId> isHonest, FaultCounts faultCounts) {
        return List.of(
                new PersistBeforeSend(),
                new OneStatePerBlock(),
                new SupplyConserved(spec, addresses),
                new EveryTransactionSigned(),
                new WithinLimits(),
                new TrackerNotNeeded(),
                new NoHonestPeerPenalised(isHonest),
                new NoHonestTrackerSuspected(faultCounts),
                new FinalStaysFinal(faultCounts),
                new FinalSurvivesRestart(),
                new NoBlocksForOutsiders(spec),
                new TrueReachability(faultCounts),
                new TrueCutPeers(isHonest),
                new PunchesOnTarget(),
                new OnlyTruePiecesForMembers(),
                new WithinQuota());
    }

    /** The same for honest peers, without INV-011, for a run that judges conflicts by itself. */
    public static List<Invariant> exceptFinality(NetworkSpec spec, List<Address> addresses, FaultCounts faultCounts) {
        return all(spec, addresses, node -> true, faultCounts).stream()
                .filter(invariant -> !(invariant instanceof FinalStaysFinal))
                .toList();
    }

    /** Finds the steps in which a peer changes its tip. */
    static final class NewTips {
        private NewTips() {}

        /** The view of the peer, if this step changed its tip. */
        static Optional<PeerView> in(ObservedStep observedStep) {
            for (Action action : observedStep.step().actions()) {
                if (action instanceof Action.Report report && report.fact() instanceof Fact.TipChanged) {
                    return observedStep.peer().view();
                }
            }
            return Optional.empty();
        }
    }
}
