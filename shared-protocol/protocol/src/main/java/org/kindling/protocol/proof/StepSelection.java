package org.kindling.protocol.proof;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Slot;

/** Chooses the steps that a client needs: a step is left out if the client accepts the one after it. */
public final class StepSelection {
    private final List<ValidatorStep> chosen = new ArrayList<>();
    private Trust trust;
    private ValidatorStep.@Nullable Certified skipped;

    private StepSelection(Trust trust) {
        this.trust = trust;
    }

    /** For a client that reads evidence and has not named its electorate. */
    public static List<ValidatorStep> of(
            Charter charter, Slot since, Iterator<ValidatorStep> steps, ValidatorStep.Certified finality) {
        List<ValidatorStep> all = new ArrayList<>();
        steps.forEachRemaining(all::add);
        return of(charter, new ProofRequest(since, Optional.empty(), /* readsEvidence= */ true), all, finality);
    }

    /**
     * @param steps of the chain, oldest first, at least from the last certificate that is no later than the trust
     * @param finality with which the proof ends
     */
    public static List<ValidatorStep> of(
            Charter charter, ProofRequest request, List<ValidatorStep> steps, ValidatorStep.Certified finality) {
        if (!request.needsSteps(charter, finality)) {
            return List.of();
        }
        Deque<ValidatorStep> left = between(request.since(), steps, finality.slot());
        StepSelection selection = new StepSelection(Trust.inFounders(charter));
        selection.start(request, left);
        while (!left.isEmpty() && !selection.trust.accepts(finality.certificate())) {
            ValidatorStep step = left.remove();
            if (step instanceof ValidatorStep.Recovered recovered) {
                selection.recover(
                        request.readsEvidence()
                                ? recovered
                                : new ValidatorStep.Recovered(recovered.recovery(), recovered.appointments()),
                        left.isEmpty() ? finality : left.element(),
                        request.electorate().isPresent());
            } else {
                selection.reach((ValidatorStep.Certified) step);
            }
        }
        selection.reach(finality);
        return List.copyOf(selection.chosen);
    }

    private static Deque<ValidatorStep> between(Slot since, List<ValidatorStep> steps, Slot end) {
        Deque<ValidatorStep> found = new ArrayDeque<>();
        for (ValidatorStep step : steps) {
            boolean isCertified = step instanceof ValidatorStep.Certified;
            if (isCertified && !step.slot().isAfter(since)) {
                found.clear();
            }
            if (isCertified ? !step.slot().isAfter(end) : end.isAfter(step.slot())) {
                found.add(step);
            }
        }
        return found;
    }

    /**
     * Shows the validators to a client that has only their root. They may be those of the first certificate after its
     * slot, because blocks need not contain the votes that it has seen.
     */
    private void start(ProofRequest request, Deque<ValidatorStep> left) {
        if (left.peek() instanceof ValidatorStep.Certified last && !last.slot().isAfter(request.since())) {
            choose(last);
            left.remove();
        }
        if (request.since().isAfter(trust.slot())
                && !request.electorate().equals(Optional.of(trust.electorate()))
                && left.peek() instanceof ValidatorStep.Certified next
                && trust.accepts(next.certificate())) {
            choose(next);
            left.remove();
        }
    }

    private void reach(ValidatorStep.Certified step) {
        if (skipped != null && !trust.accepts(step.certificate())) {
            choose(skipped);
        }
        skipped = step;
    }

    /**
     * Leaves out evidence that is not needed, so that earlier releases can read as many files as possible.
     *
     * @param mayKnowRoles whether the client may discount some of the appointments
     */
    private void recover(ValidatorStep.Recovered whole, ValidatorStep next, boolean mayKnowRoles) {
        if (skipped != null) {
            choose(skipped);
        }
        ValidatorStep.Recovered bare = new ValidatorStep.Recovered(whole.recovery(), whole.appointments());
        boolean needsNoImage = next instanceof ValidatorStep.Certified certified
                && trust.without(bare).accepts(certified.certificate());
        boolean needsNoJoin = (!mayKnowRoles || whole.appointments().isEmpty())
                && new RecoveryCheck(trust.charter(), KnownRoles.NONE, bare).isProven();
        ValidatorStep.Recovered step = new ValidatorStep.Recovered(
                whole.recovery(),
                whole.appointments(),
                needsNoJoin ? List.of() : whole.joins(),
                needsNoImage ? Bytes.EMPTY : whole.finalityImage());
        chosen.add(step);
        trust = trust.without(step);
    }

    private void choose(ValidatorStep.Certified step) {
        chosen.add(step);
        trust = trust.in(step);
        skipped = null;
    }
}
