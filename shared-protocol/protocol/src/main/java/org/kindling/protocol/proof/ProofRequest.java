package org.kindling.protocol.proof;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Slot;

/**
 * What a peer knows of the client for which it chooses steps.
 *
 * @param since the slot of the client's trust
 * @param electorate the root that the client trusts; empty if it has not named it
 * @param readsEvidence whether it can decode the evidence in a {@link ValidatorStep.Recovered}
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record ProofRequest(Slot since, Optional<Hash> electorate, boolean readsEvidence) {
    public static ProofRequest of(Trust trust) {
        return new ProofRequest(trust.slot(), Optional.of(trust.electorate()), /* readsEvidence= */ true);
    }

    /** False if the client is known to trust this electorate. Only at genesis are unnamed validators the founders. */
    public boolean needsSteps(Charter charter, ValidatorStep.Certified finality) {
        Optional<Hash> trusted = electorate.or(() ->
                Optional.of(Trust.inFounders(charter).electorate()).filter(founders -> since.equals(Slot.GENESIS)));
        return !trusted.equals(Optional.of(finality.target().ballot().electorate()));
    }
}
