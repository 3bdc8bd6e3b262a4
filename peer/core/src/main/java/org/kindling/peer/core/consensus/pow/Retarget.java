package org.kindling.peer.core.consensus.pow;

import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Target;

/**
 * Difficulty adjustment: determines the target of the next block.
 *
 * <p>The target depends only on the parent and its ancestors. Rationale: the validity of a block must not depend on
 * other blocks a peer has seen.
 */
public interface Retarget {
    /** The target of each child of this block, in the precision of the compact form. */
    Target targetAfter(BlockHeader parent);
}
