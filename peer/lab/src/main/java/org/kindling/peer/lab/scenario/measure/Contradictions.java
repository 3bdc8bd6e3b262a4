package org.kindling.peer.lab.scenario.measure;

import java.util.Set;
import java.util.TreeSet;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.protocol.crypto.PublicKey;

/** The validators of which two contradicting votes are known. */
public final class Contradictions implements StepListener {
    private final Set<PublicKey> validators = new TreeSet<>();

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        if (fact instanceof VotingFact.Guilty guilty) {
            validators.add(guilty.validator());
        }
    }

    public Set<PublicKey> validators() {
        return validators;
    }
}
