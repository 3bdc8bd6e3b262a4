package org.kindling.tracker.directory.lease;

import java.util.Optional;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * An announce whose record has a valid signature. The directory accepts no other.
 *
 * <p>It proves the author of the record, not the sender of the announce: records are public, and any peer can replay
 * one.
 */
public final class VerifiedAnnounce {
    private final Announce announce;
    private final NodeId node;

    private VerifiedAnnounce(Announce announce, NodeId node) {
        this.announce = announce;
        this.node = node;
    }

    /** Verifies the signature; empty if it is invalid. Expensive: servers call this on a worker thread. */
    public static Optional<VerifiedAnnounce> verify(Announce announce, SignatureRule rule) {
        PeerRecord record = announce.record();
        return record.isTrulySigned(rule)
                ? Optional.of(new VerifiedAnnounce(announce, record.nodeId()))
                : Optional.empty();
    }

    public Announce announce() {
        return announce;
    }

    public PeerRecord record() {
        return announce.record();
    }

    /** The peer that signed the record. */
    public NodeId node() {
        return node;
    }
}
