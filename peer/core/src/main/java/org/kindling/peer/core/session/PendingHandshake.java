package org.kindling.peer.core.session;

import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/**
 * A secured link whose remote end has not sent Hello yet.
 *
 * @param begunMillis when the link was dialled or accepted
 * @param sinceMillis when this peer was notified
 */
record PendingHandshake(
        LinkId link,
        PublicKey key,
        NodeId node,
        Endpoint remote,
        boolean isManual,
        long begunMillis,
        long sinceMillis,
        LinkRateLimiter linkRateLimiter) {
    boolean isOutbound() {
        return link.direction() == Direction.OUTBOUND;
    }

    @Override
    public String toString() {
        return link + " without Hello at " + remote;
    }
}
