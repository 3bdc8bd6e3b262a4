package org.kindling.peer.boundary;

import java.util.List;
import org.kindling.protocol.crypto.PublicKey;

/**
 * One step against a stall, a pause or a conflict.
 *
 * @param validators those that it concerns
 * @param untilMillis of {@link Kind#WAIT}: from when on they can be excluded, Unix time; otherwise 0
 */
public record Remedy(Kind kind, List<PublicKey> validators, long untilMillis) {
    public Remedy {
        validators = List.copyOf(validators);
    }

    public Remedy(Kind kind, List<PublicKey> validators) {
        this(kind, validators, 0);
    }

    public static Remedy of(Kind kind) {
        return new Remedy(kind, List.of());
    }

    /** What to do. The steps from {@link #TAKE_OVER} on cannot be undone. */
    public enum Kind {
        /** Nothing: it ends by itself, or the stall that the network has chosen is not over. */
        WAIT,
        /** If the clock of this machine is wrong, correct it and restart the peer. */
        CORRECT_CLOCK,
        /** If that clock is right, say so with {@link Instruction.ConfirmTime}. */
        CONFIRM_CLOCK,
        /** Connect this peer to another one. */
        LINK,
        START_VALIDATORS,
        /** These validators run and do not vote here: follow the advice of their own peers. */
        CHECK_VALIDATORS,
        /** If no other peer has later blocks or runs with the same key, restart with that confirmation. */
        TAKE_OVER,
        /** The own validator cannot vote for days: remove it, or in a stall exclude it by force at another peer. */
        REPLACE_VALIDATOR,
        /** If these validators are lost for good, exclude them. */
        EXCLUDE,
        /** If no earlier step is possible, continue in a new network. */
        FORK,
        /** Agree which side of a conflict goes on. The peers of the other rejoin it, and then its own restart. */
        REJOIN
    }
}
