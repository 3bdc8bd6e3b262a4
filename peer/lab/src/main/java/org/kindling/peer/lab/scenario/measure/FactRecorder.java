package org.kindling.peer.lab.scenario.measure;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;

/** Aggregates the facts that peers report during a run. */
public final class FactRecorder implements StepListener {
    private final List<Instant> blocksProduced = new ArrayList<>();
    private final TreeMap<Long, Instant> heightsReached = new TreeMap<>();
    private final Set<Hash> acceptedIds = new LinkedHashSet<>();
    private final TreeMap<NodeId, Set<Integer>> penalisedBy = new TreeMap<>();
    private final List<Instant> suspectedAt = new ArrayList<>();
    private String suspicion = "";
    private long abandonedBranches;
    private long transactionsReturned;
    private long repairs;
    private long trackersLost;

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        LabPeer peer = observedStep.peer();
        Instant now = observedStep.now();
        if (fact instanceof Fact.TipChanged tip) {
            acceptedIds.add(tip.block());
            heightsReached.putIfAbsent(tip.height().value(), now);
        } else if (fact instanceof Fact.TransactionAccepted accepted) {
            acceptedIds.add(accepted.transaction());
        } else if (fact instanceof Fact.BlockProduced) {
            blocksProduced.add(now);
        } else if (fact instanceof Fact.BranchAbandoned abandoned) {
            abandonedBranches++;
            transactionsReturned += abandoned.transactionsReturned();
        } else if (fact instanceof TrackerFact.Suspected suspect) {
            suspectedAt.add(now);
            suspicion = suspicion.isEmpty() ? peer + " at " + now + ": " + suspect.reason() : suspicion;
        } else if (fact instanceof TrackerFact.Lost) {
            trackersLost++;
        } else if (fact instanceof Fact.RepairStarted) {
            repairs++;
        } else if (fact instanceof Fact.PeerPenalised penalised) {
            penalisedBy
                    .computeIfAbsent(penalised.node(), node -> new LinkedHashSet<>())
                    .add(peer.index());
        }
    }

    public List<Instant> blocksProduced() {
        return blocksProduced;
    }

    /** The greatest height that any peer's tip has reached. */
    public long height() {
        return heightsReached.isEmpty() ? 0 : heightsReached.lastKey();
    }

    /** When a peer first reached this height. */
    public Instant reachedAt(long height) {
        return heightsReached.ceilingEntry(height).getValue();
    }

    /** Ids of all blocks that were ever a tip and of all transactions that ever entered a mempool. */
    public Set<Hash> acceptedIds() {
        return acceptedIds;
    }

    /** How many peers have penalised this one. */
    public int penalisedBy(NodeId node) {
        return penalisedBy.getOrDefault(node, Set.of()).size();
    }

    /** How many peers have come to suspect their tracker. */
    public int suspects() {
        return suspectedAt.size();
    }

    /** When that happened, in order of time. */
    public Instant suspectedAt(int which) {
        return suspectedAt.get(which);
    }

    /** How often a peer reported that it had lost its tracker. */
    public long trackersLost() {
        return trackersLost;
    }

    /** Which peer suspected its tracker first, when and why; empty if none did. */
    public String suspicion() {
        return suspicion;
    }

    public long abandonedBranches() {
        return abandonedBranches;
    }

    public long transactionsReturned() {
        return transactionsReturned;
    }

    public long repairs() {
        return repairs;
    }
}
