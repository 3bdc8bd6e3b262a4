package org.kindling.peer.core.chain.tree;

import java.io.Serial;
import org.kindling.protocol.InvariantBroken;

/**
 * A frozen block is needed, and its header or body is damaged on disk.
 *
 * <p>While the peer runs, only a branch that forks from the frozen blocks can need one. The next start ends the
 * chain below it and fetches it again.
 */
public final class FrozenBlockLost extends InvariantBroken {
    @Serial
    private static final long serialVersionUID = 1L;

    private final long height;

    public FrozenBlockLost(long height) {
        super("block " + height + " on disk is damaged; a restart fetches it again");
        this.height = height;
    }

    public long height() {
        return height;
    }
}
