package org.kindling.peer.core.mempool;

import java.util.Optional;
import org.kindling.protocol.identity.NodeId;

/**
 * Where a waiting transaction came from; without fees, room is shared by origin.
 *
 * @param link the peer that sent it first
 * @param isLocal whether it was submitted here
 */
public record Origin(Optional<NodeId> link, boolean isLocal) {
    /** A client of this peer. */
    public static final Origin LOCAL = new Origin(Optional.empty(), true);

    /** An abandoned block, or a link that has closed since. */
    public static final Origin UNKNOWN = new Origin(Optional.empty(), false);

    public static Origin of(Optional<NodeId> link) {
        return new Origin(link, false);
    }
}
