package org.kindling.api.ledger;

import java.util.Optional;

/**
 * Progress of a validator that has taken back its stake, or is no longer appointed.
 *
 * @param words the same as text
 * @param secondsLeft how long its votes are needed
 */
public record ValidatorExit(State state, String words, Optional<Long> secondsLeft) {
    /** Whether the network still needs it. */
    public enum State {
        /** Finality depends on its votes, so its peer must stay online. */
        NEEDED,
        /** There is no other validator. */
        LAST,
        /** Its peer may stop. */
        DONE,
        /** A value of a later release. */
        UNKNOWN
    }
}
