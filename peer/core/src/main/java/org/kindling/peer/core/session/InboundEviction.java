package org.kindling.peer.core.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;

/**
 * Selects an inbound link to evict when all inbound slots are in use and another peer connects (after Bitcoin Core's
 * {@code node/eviction.cpp}).
 *
 * <p>Protected are four links by a secret order of their network groups, the links with the shortest round trip, those
 * that recently delivered something first, and the older half of the rest. Of the others, the youngest link of the
 * largest network group is evicted. Rationale: an attacker can take many slots, but cannot at the same time have the
 * shortest round trips, the most useful links, the oldest links and links from every group, and it cannot find out
 * which groups the secret protects.
 *
 * <p>If all links are protected, none is evicted. Rationale: refusing a new peer is better than losing a proven one.
 */
final class InboundEviction {
    private static final int PROTECTED_BY_GROUP = 4;
    private static final int PROTECTED_NEAREST = 8;
    private static final int PROTECTED_USEFUL = 8;

    private final Bytes secret;
    private final Function<Endpoint, String> group;

    /** @param secret determines the protected network groups; never sent to any peer */
    InboundEviction(Bytes secret, Function<Endpoint, String> group) {
        this.secret = secret;
        this.group = group;
    }

    /** The link to evict, if any. */
    Optional<Session> select(List<Session> inbound) {
        List<Session> candidates = new ArrayList<>(inbound);
        candidates.removeIf(Session::isManual);
        Map<LinkId, Hash> groupRanks = new TreeMap<>();
        candidates.forEach(session -> groupRanks.put(session.link(), groupRank(session)));
        protectFirst(candidates, Comparator.comparing(session -> groupRanks.get(session.link())), PROTECTED_BY_GROUP);
        protectFirst(candidates, Comparator.comparingLong(Session::pingMillis), PROTECTED_NEAREST);
        protectFirst(
                candidates, Comparator.comparingLong(Session::usefulAtMillis).reversed(), PROTECTED_USEFUL);
        protectFirst(candidates, Comparator.comparingLong(Session::sinceMillis), candidates.size() / 2);
        return largestGroup(candidates).stream()
                .max(Comparator.comparingLong(Session::sinceMillis).thenComparing(Session::link));
    }

    private static void protectFirst(List<Session> candidates, Comparator<Session> order, int most) {
        candidates.sort(order.thenComparing(Session::link));
        candidates.subList(0, Math.min(most, candidates.size())).clear();
    }

    private Hash groupRank(Session session) {
        return Hash.sha256(secret.toArray(), group.apply(session.remote()).getBytes(StandardCharsets.UTF_8));
    }

    private List<Session> largestGroup(List<Session> candidates) {
        Map<String, List<Session>> groups = new LinkedHashMap<>();
        for (Session session : candidates) {
            groups.computeIfAbsent(group.apply(session.remote()), name -> new ArrayList<>())
                    .add(session);
        }
        return groups.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }
}
