package org.kindling.peer.core.traversal;

import java.util.List;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.traversal.Offer;

/** Who may learn the address of this peer through the signalling of a tracker. */
public interface OfferGuard {
    /** Whether only known peers get offers, and only these and holders of a secret get answers. */
    boolean isClosed();

    /** The nonce for an offer to this node, which may prove that secret. */
    long nonce(long random, NodeId to);

    /** Whether this offer, whose signature is checked later, may be answered. */
    boolean admits(Offer offer);

    /** The members that a tracker has lately named under an earlier secret. */
    List<NodeId> behind();

    /** Whether this peer must not contact that one, which would show it this peer's address. */
    boolean shuns(PublicKey node);
}
