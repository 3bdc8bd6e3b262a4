package org.kindling.protocol.proof;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.ledger.Slot;

/** Chooses the steps that a client needs: a step is left out if the client accepts the one after it. */
public final class StepSelection {
    private final List<ValidatorStep> chosen = new ArrayList<>();
    private Trust trust;
    private ValidatorStep.@Nullable Certified skipped;

    private StepSelection(Trust trust) {
        this.trust = trust;
    }

    /**
     * @param since the slot of the client's trust
     * @param steps of the chain, oldest first, from the last certificate that is no later than that slot
     * @param finality with which the proof ends
     */
    public static List<ValidatorStep> of(
            Charter charter, Slot since, Iterator<ValidatorStep> steps, ValidatorStep.Certified finality) {
        StepSelection selection = new StepSelection(Trust.inFounders(charter));
        while (steps.hasNext()) {
            ValidatorStep step = steps.next();
            if (step.slot().isAfter(finality.slot())) {
                break;
            }
            if (step instanceof ValidatorStep.Recovered recovered) {
                if (finality.slot().isAfter(recovered.slot())) {
                    selection.recover(recovered);
                }
            } else if (step.slot().isAfter(since)) {
                selection.reach((ValidatorStep.Certified) step);
            } else {
                // It shows the validators to a client that has only their root.
                selection.choose((ValidatorStep.Certified) step);
            }
        }
        selection.reach(finality);
        return List.copyOf(selection.chosen);
    }

    private void reach(ValidatorStep.Certified step) {
        if (skipped != null && !trust.accepts(step.certificate())) {
            choose(skipped);
        }
        skipped = step;
    }

    private void recover(ValidatorStep.Recovered step) {
        if (skipped != null) {
            choose(skipped);
        }
        chosen.add(step);
        trust = trust.without(step);
    }

    private void choose(ValidatorStep.Certified step) {
        chosen.add(step);
        trust = trust.in(step);
        skipped = null;
    }
}
