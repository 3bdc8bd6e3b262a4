package org.kindling.peer.lab.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * INV-011: a block that is final for one honest peer never conflicts with a final block of another, and is on the best
 * chain of the peer that reports it.
 *
 * <p>Not checked once a third of the voting weight breaks the rules, or once a partition lasts until the weight of the
 * absent validators has leaked, or once its sides have excluded each other.
 */
final class FinalStaysFinal implements Invariant {
    private static final List<String> EXEMPTING_FAULTS =
            List.of("third-votes-twice", "weight-leaks-apart", "sides-exclude-each-other");

    private final FaultCounts faultCounts;
    /** The final blocks of all peers, by height. */
    private final List<Hash> finalBlocks = new ArrayList<>();

    FinalStaysFinal(FaultCounts faultCounts) {
        this.faultCounts = faultCounts;
    }

    @Override
    public String name() {
        return "INV-011 final stays final";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        if (EXEMPTING_FAULTS.stream().anyMatch(fault -> faultCounts.of(fault) > 0)) {
            return Optional.empty();
        }
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Report report) {
                Optional<String> violation = check(observedStep.peer(), report.fact());
                if (violation.isPresent()) {
                    return violation;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> check(LabPeer peer, Fact fact) {
        if (fact instanceof VotingFact.Conflict conflict) {
            return Optional.of("reports " + conflict.theirs() + " as final, which conflicts with its own final "
                    + conflict.ours());
        }
        return fact instanceof VotingFact.Finalised finalised
                ? peer.view().flatMap(view -> check(view, finalised))
                : Optional.empty();
    }

    private Optional<String> check(PeerView view, VotingFact.Finalised finalised) {
        int height = (int) finalised.height().value();
        if (!holds(view, height, finalised.block())) {
            return Optional.of("reports " + finalised.block().shortHex() + " as final, which is not on its best chain");
        }
        int known = Math.min(height, finalBlocks.size() - 1);
        if (known >= 0 && !holds(view, known, finalBlocks.get(known))) {
            return Optional.of("reports " + finalised.block().shortHex() + " as final, which is not on one branch with "
                    + finalBlocks.get(known).shortHex() + ", final at height " + known);
        }
        for (int next = finalBlocks.size(); next <= height; next++) {
            finalBlocks.add(view.headerAt(Height.of(next)).orElseThrow().id());
        }
        return Optional.empty();
    }

    private static boolean holds(PeerView view, long height, Hash block) {
        return view.headerAt(Height.of(height)).map(BlockHeader::id).equals(Optional.of(block));
    }
}
