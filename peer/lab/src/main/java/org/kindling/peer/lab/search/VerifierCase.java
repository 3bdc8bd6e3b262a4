package org.kindling.peer.lab.search;

import java.util.List;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.WalletLink;

/** One wallet of a history: its link, and the proofs that it was offered in order, for other verifiers to repeat. */
record VerifierCase(String name, WalletLink link, long nowMillis, List<Offer> offers) {

    record Offer(LedgerProof proof, boolean isAccepted) {}
}
