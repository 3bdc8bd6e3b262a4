package org.kindling.api.pledge;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/** Payments to another ledger, newest first. */
public record ForeignPaymentsAnswer(List<Sent> payments) {

    /** @param payee with the prefix of the other ledger */
    public record Sent(
            Hash transaction,
            State state,
            String payer,
            String payee,
            Optional<String> payeeName,
            long amount,
            Optional<String> reference,
            Instant made) {}

    public enum State {
        UNDER_WAY,
        /** This ledger has the proof that it is final in the other. */
        ARRIVED,
        RETURNED,
        /** A value of a later release. */
        UNKNOWN
    }
}
