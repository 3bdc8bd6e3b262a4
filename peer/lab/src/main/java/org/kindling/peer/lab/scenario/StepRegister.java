package org.kindling.peer.lab.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.ValidatorHistory;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.proof.ValidatorStep;

/** The changes of the validators in a chain, as the index of a peer stores them. */
public final class StepRegister {
    private final List<ValidatorStep> steps = new ArrayList<>();
    private final List<Hash> ids = new ArrayList<>();
    private final ValidatorHistory.Past past;
    private ValidatorHistory history;

    public StepRegister(PeerView view) {
        this.history = ValidatorHistory.atGenesis(view.spec());
        this.past = new ValidatorHistory.Past(
                view::block,
                (block, last) -> MountainRange.inclusionProof(
                                ids.subList(0, Math.toIntExact(last.value())), Math.toIntExact(block.value()))
                        .siblings());
    }

    public void add(Block block) {
        ids.add(block.header().parent());
        Optional<ValidatorHistory.Advance> advance = history.after(block, past);
        Check.invariant(advance.isPresent(), "the history of the validators ends before block %s", ids.size());
        history = advance.get().history();
        steps.addAll(advance.get().steps());
    }

    public List<ValidatorStep> steps() {
        return List.copyOf(steps);
    }
}
