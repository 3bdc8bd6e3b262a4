package org.kindling.peer.lab.scenario;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabRegister;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.ProofRequest;
import org.kindling.protocol.proof.StepSelection;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.ValidatorStep;

/** Checks that a client that knows only the fingerprint can verify what a peer has made final. */
public final class ProofFromFounders {
    private ProofFromFounders() {}

    /** What is wrong; empty also if the peer lacks old blocks or a certificate. */
    public static Optional<String> fault(PeerView view) {
        Trust founders = Trust.inFounders(Charter.of(view.spec()));
        try {
            Optional<LedgerProof> proof = answer(view, founders);
            if (proof.isPresent()) {
                founders.verify(proof.get(), SignatureRule.best());
            }
            return Optional.empty();
        } catch (ProofRefused e) {
            // If two thirds of the weight leak, a client must not follow.
            boolean mayRefuse = e.reason() == ProofRefused.Reason.UNTRUSTED
                    && view.spec().voting().stall() == Voting.Stall.LEAK;
            return mayRefuse ? Optional.empty() : Optional.ofNullable(e.getMessage());
        }
    }

    /** What a peer answers a client with this trust. */
    public static Optional<LedgerProof> answer(PeerView view, Trust trust) {
        return answer(view, ProofRequest.of(trust));
    }

    /** The proof of the peer's own account, with the charter; empty if it lacks old blocks or a certificate. */
    public static Optional<LedgerProof> answer(PeerView view, ProofRequest request) {
        Charter charter = Charter.of(view.spec());
        return view.prove(List.of(Address.of(view.ownValidator().key())))
                .filter(latest ->
                        latest.finality().isPresent() && !view.history().hasGap())
                .flatMap(latest -> steps(view)
                        .map(steps -> StepSelection.of(
                                charter, request, steps, latest.finality().orElseThrow()))
                        .map(chosen -> latest.with(Optional.of(charter), chosen, List.of())));
    }

    /** All steps of the best chain, as the index of a peer stores them; empty if a block is missing. */
    public static Optional<List<ValidatorStep>> steps(PeerView view) {
        StepRegister register = new StepRegister(view);
        List<Block> blocks = LabRegister.blocks(view, 1, Long.MAX_VALUE);
        blocks.forEach(register::add);
        return blocks.size() == view.head().height().value() ? Optional.of(register.steps()) : Optional.empty();
    }
}
