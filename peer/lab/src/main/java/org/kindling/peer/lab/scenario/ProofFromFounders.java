package org.kindling.peer.lab.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.ValidatorHistory;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Checks that a client that knows only the fingerprint can verify what a peer has made final. */
public final class ProofFromFounders {
    private ProofFromFounders() {}

    /** What is wrong; empty also if the peer lacks old blocks or a certificate. */
    public static Optional<String> fault(PeerView view) {
        Optional<LedgerProof> latest =
                view.prove(List.of(Address.of(view.ownValidator().key())));
        if (latest.flatMap(LedgerProof::finality).isEmpty() || view.history().hasGap()) {
            return Optional.empty();
        }
        List<ValidatorStep> steps = new ArrayList<>();
        ValidatorHistory history = ValidatorHistory.atGenesis(view.spec());
        for (long height = 1; height <= view.head().height().value(); height++) {
            Optional<Block> block = view.headerAt(Height.of(height)).flatMap(header -> view.block(header.id()));
            if (block.isEmpty()) {
                return Optional.empty();
            }
            Optional<ValidatorHistory.Advance> advance = history.after(block.get(), view::block);
            if (advance.isEmpty()) {
                return Optional.of("the history of the validators ends before block " + height);
            }
            history = advance.get().history();
            steps.addAll(advance.get().steps());
        }
        return refusal(Charter.of(view.spec()), latest.get(), steps);
    }

    private static Optional<String> refusal(Charter charter, LedgerProof latest, List<ValidatorStep> steps) {
        List<ValidatorStep> chosen = StepSelection.of(
                charter, Slot.GENESIS, steps.iterator(), latest.finality().orElseThrow());
        try {
            Trust.inFounders(charter)
                    .verify(latest.with(Optional.of(charter), chosen, List.of()), SignatureRule.best());
            return Optional.empty();
        } catch (ProofRefused e) {
            // If two thirds of the weight leak, a client must not follow.
            boolean mayRefuse = e.reason() == ProofRefused.Reason.UNTRUSTED
                    && charter.rules().voting().stall() == Voting.Stall.LEAK;
            return mayRefuse
                    ? Optional.empty()
                    : Optional.of(e.getMessage() + ", with " + chosen.size() + " of " + steps.size() + " steps");
        }
    }
}
