package org.kindling.peer.core.session;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Ban;
import org.kindling.protocol.identity.NodeId;

/**
 * Active bans of the operator, in both directions.
 *
 * <p>Unlike {@link DiscouragedPeers}, bans are set by the operator, name a node or a host, and survive a restart;
 * discouragement is automatic, applies to an identity, and expires. Rationale: an automatic decision may be wrong and
 * must then correct itself.
 *
 * <p>Bounded: a full list drops the ban that ends first.
 */
public final class Bans {
    private final int bansMax;
    private final Map<String, Ban> bans = new LinkedHashMap<>();

    Bans(int bansMax) {
        this.bansMax = bansMax;
    }

    /** Adds a ban, or replaces the one with the same target. */
    public void add(Ban ban) {
        bans.put(ban.whom(), ban);
        while (bans.size() > bansMax) {
            bans.values().stream()
                    .min(Comparator.comparingLong(Ban::untilMillis))
                    .ifPresent(soonest -> bans.remove(soonest.whom()));
        }
    }

    public void remove(String whom) {
        bans.remove(whom);
    }

    public boolean isBanned(Optional<NodeId> node, String host, long nowMillis) {
        for (Ban ban : bans.values()) {
            if (nowMillis < ban.untilMillis() && ban.isAgainst(node, host)) {
                return true;
            }
        }
        return false;
    }

    /** Active bans, oldest first. */
    public List<Ban> all(long nowMillis) {
        return bans.values().stream()
                .filter(ban -> nowMillis < ban.untilMillis())
                .toList();
    }
}
