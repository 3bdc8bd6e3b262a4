package org.kindling.api.link;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.identity.NodeId;

/** Known peers: manual ones first, then by the latest link or failed attempt. */
public record KnownPeersAnswer(List<KnownPeer> peers) {
    /**
     * One known peer.
     *
     * @param manual whether the operator or a capsule has named it, so that it is always dialled
     * @param failures failed attempts since the last link
     */
    public record KnownPeer(
            String endpoint,
            boolean manual,
            boolean linked,
            int failures,
            Optional<NodeId> node,
            Optional<Instant> lastLinked,
            Optional<Instant> lastTried,
            Optional<FailedDial> refusal) {}
}
