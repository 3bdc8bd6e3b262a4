package org.kindling.peer.core.chain;

import java.io.Serial;
import org.kindling.protocol.InvariantBroken;

/**
 * A frozen block is needed, and its header or body is damaged on disk.
 *
 * <p>While the peer runs, only a branch that forks from the frozen blocks can need one. The next start ends the
 * chain below it and fetches it again.
 */
final class FrozenBlockLost extends InvariantBroken {
    @Serial
    private static final long serialVersionUID = 1L;

    private final long height;

    FrozenBlockLost(long height) {
        super("block " + height + " on disk is damaged; a restart fetches it again");
        this.height = height;
    }

    long height() {
        return height;
    }
}
