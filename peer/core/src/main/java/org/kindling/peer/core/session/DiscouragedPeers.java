package org.kindling.peer.core.session;

import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.identity.NodeId;

/**
 * Identities with hostile behaviour, kept for a limited time.
 *
 * <p>Rationale: identities instead of addresses, because many peers can share one address, and an attacker could use a
 * foreign address to get its owner excluded.
 *
 * <p>Bounded: a full list drops its oldest entry. Rationale: identities are free, so the list only slows an attacker
 * down and must not cost unbounded memory.
 */
final class DiscouragedPeers {
    private final long lastsMillis;
    private final BoundedMap<NodeId, Long> untilMillis;

    DiscouragedPeers(int nodesMax, long lastsMillis) {
        this.untilMillis = new BoundedMap<>(nodesMax);
        this.lastsMillis = lastsMillis;
    }

    void add(NodeId node, long nowMillis) {
        untilMillis.renew(node, nowMillis + lastsMillis);
    }

    boolean contains(NodeId node, long nowMillis) {
        Long end = untilMillis.get(node);
        return end != null && nowMillis < end;
    }

    int size() {
        return untilMillis.size();
    }
}
