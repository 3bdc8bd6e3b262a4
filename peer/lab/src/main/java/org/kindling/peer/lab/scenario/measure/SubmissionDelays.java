package org.kindling.peer.lab.scenario.measure;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/** Measures the time from the acknowledgement of a submission until a peer first reports its block as final. */
public final class SubmissionDelays implements StepListener {
    private final Map<Hash, Instant> waiting = new LinkedHashMap<>();
    private final List<Duration> delays = new ArrayList<>();
    private long refused;
    private long finalHeight;

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        if (fact instanceof Fact.SubmissionSettled settled) {
            if (settled.verdict().isAccepted()) {
                waiting.put(settled.transaction(), observedStep.now());
            } else if (settled.verdict()
                    .refusal()
                    .filter(Fault.TOO_FAST::equals)
                    .isPresent()) {
                refused++;
            }
        } else if (fact instanceof VotingFact.Finalised finalised) {
            PeerView view = observedStep.peer().view().orElseThrow();
            while (finalHeight < finalised.height().value()) {
                view.headerAt(Height.of(++finalHeight))
                        .flatMap(header -> view.block(header.id()))
                        .ifPresent(block -> finalised(block.transactions(), observedStep.now()));
            }
        }
    }

    private void finalised(List<Transaction> transactions, Instant now) {
        for (Transaction transaction : transactions) {
            Instant acknowledged = waiting.remove(transaction.id());
            if (acknowledged != null) {
                delays.add(Duration.between(acknowledged, now));
            }
        }
    }

    /** Of the transactions that are final. */
    public List<Duration> delays() {
        return Collections.unmodifiableList(delays);
    }

    /** The number of acknowledged transactions that are not final yet. */
    public int waiting() {
        return waiting.size();
    }

    /** The number of submissions that were refused because the network was busy. */
    public long refused() {
        return refused;
    }
}
