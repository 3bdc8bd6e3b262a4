package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * Measures the time from the acknowledgement of a transaction until each honest peer has it, in its mempool or in a
 * block.
 */
public final class PropagationTimes implements StepListener {
    private final Simulation simulation;
    private final Predicate<LabPeer> isHonest;
    private final Map<Hash, Duration> published = new LinkedHashMap<>();
    private final Map<Hash, Map<Integer, Duration>> received = new LinkedHashMap<>();
    private boolean isOn;

    public PropagationTimes(Simulation simulation, Predicate<LabPeer> isHonest) {
        this.simulation = simulation;
        this.isHonest = isHonest;
    }

    /** Starts to follow transactions that are acknowledged from now on. */
    public void begin() {
        isOn = true;
    }

    /** Follows no further transactions; those followed so far are still measured. */
    public void end() {
        isOn = false;
    }

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        LabPeer peer = observedStep.peer();
        if (!isHonest.test(peer)) {
            return;
        }
        if (fact instanceof Fact.SubmissionSettled settled) {
            if (isOn && settled.verdict().isAccepted()) {
                published.put(settled.transaction(), simulation.elapsed());
                arrived(settled.transaction(), peer);
            }
        } else if (fact instanceof Fact.TransactionAccepted accepted) {
            arrived(accepted.transaction(), peer);
        } else if (fact instanceof Fact.TipChanged tip) {
            peer.view()
                    .flatMap(view -> view.block(tip.block()))
                    .ifPresent(block ->
                            block.transactions().stream().map(Transaction::id).forEach(id -> arrived(id, peer)));
        }
    }

    private void arrived(Hash transaction, LabPeer peer) {
        received.computeIfAbsent(transaction, any -> new TreeMap<>()).putIfAbsent(peer.index(), simulation.elapsed());
    }

    /**
     * Seconds until each of these peers had each followed transaction; {@link JoinTimes#NEVER_SECONDS} where it did not
     * arrive.
     */
    public Distribution seconds(List<LabPeer> peers) {
        List<Double> taken = new ArrayList<>();
        published.forEach((transaction, from) -> {
            for (LabPeer peer : peers) {
                Duration at = received.getOrDefault(transaction, Map.of()).get(peer.index());
                taken.add(at == null ? JoinTimes.NEVER_SECONDS : Math.max(0, ScenarioRun.seconds(at.minus(from))));
            }
        });
        return new Distribution(taken);
    }
}
