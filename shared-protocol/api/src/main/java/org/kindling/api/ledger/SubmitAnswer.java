package org.kindling.api.ledger;

import org.kindling.protocol.crypto.Hash;

/** A transaction that the peer has accepted. */
public record SubmitAnswer(Hash id, Level level) {
    /** What the peer has done with it. */
    public enum Level {
        /** It is on the peer's disk and being sent. */
        LOGGED,
        /** It was already pending, or in a block. */
        KNOWN,
        /** A value of a later release. */
        UNKNOWN
    }
}
