package org.kindling.peer.shell.disk;

import java.time.Instant;
import org.kindling.protocol.ledger.Height;

/**
 * How far the index of transactions and account histories has got.
 *
 * @param height the height up to which the chain is indexed
 * @param cause why the index was deleted; empty while it follows the chain
 * @param nextTry when a failed index is rebuilt, else {@link Instant#EPOCH}
 */
public record IndexProgress(Height height, Phase phase, String cause, Instant nextTry) {
    /** What the index does. */
    public enum Phase {
        /** It follows the best chain. */
        FOLLOWING,
        /** It was deleted and has not reached the end of the chain again. */
        REBUILDING,
        /** It failed repeatedly, and waits before the next attempt. */
        FAILED
    }

    public static IndexProgress following(Height height) {
        return new IndexProgress(height, Phase.FOLLOWING, "", Instant.EPOCH);
    }

    public static IndexProgress rebuilding(String cause) {
        return new IndexProgress(Height.GENESIS, Phase.REBUILDING, cause, Instant.EPOCH);
    }

    public static IndexProgress failed(String cause, Instant nextTry) {
        return new IndexProgress(Height.GENESIS, Phase.FAILED, cause, nextTry);
    }

    public IndexProgress at(Height reached) {
        return reached.equals(height)
                ? this
                : new IndexProgress(reached, phase == Phase.FAILED ? Phase.REBUILDING : phase, cause, Instant.EPOCH);
    }
}
