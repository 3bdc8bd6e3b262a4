package org.kindling.peer.core.discovery.selfaddress;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkGroup;

/**
 * Decides which externally observed address of this peer to accept.
 *
 * <p>Only peers that this one has dialled count, inbound links do not. Rationale: inbound connections are free, and
 * accepting their claims would let an attacker direct the dials of all peers to a victim.
 *
 * <p>A network group has one vote, that of its oldest link; a tracker has one. An address with two votes is accepted;
 * an address with a single vote only if there is no other vote and all links of its group agree. Among several
 * candidates a public address wins, then the one with more votes, then the one accepted before.
 *
 * <p>A public address that only a tracker reports is accepted only if this peer has no outbound link and had no
 * accepted address before. Rationale: peers that know only a tracker must be able to start; but a link or an earlier
 * address offers confirmation, and a peer that merely lost its links has not moved.
 *
 * <p>Votes count only within one realm: a peer in a private network cannot see this peer's public address, and
 * observations from this machine count only if there are no others. Rationale: two peers in the internet must not be
 * outvoted by peers behind the same router.
 */
public final class ObservedAddresses {
    private static final int VOTES_MIN = 2;
    private static final int ANY_PORT = 1;
    private static final String TRACKER = "tracker ";

    private final Map<String, IpAddress> votes = new LinkedHashMap<>();
    private final Set<String> disagreeing = new LinkedHashSet<>();
    private boolean hasLinks;

    /** Adds the observation of an outbound link; call for the oldest link first. */
    void link(Session session) {
        hasLinks = true;
        Endpoint remote = session.remote();
        IpAddress.parse(session.seenHost())
                .filter(seen -> remote.ip()
                        .filter(from -> !realm(from).equals(realm(seen)))
                        .isEmpty())
                .ifPresent(seen -> vote(NetworkGroup.of(new Endpoint(remote.host(), ANY_PORT)), seen));
    }

    void tracker(String source, IpAddress seen) {
        vote(TRACKER + source, seen);
    }

    private void vote(String voter, IpAddress seen) {
        if (seen.isUnspecified()) {
            return;
        }
        IpAddress before = votes.putIfAbsent(voter, seen);
        if (before != null && !before.equals(seen)) {
            disagreeing.add(voter);
        }
    }

    boolean isEmpty() {
        return votes.isEmpty();
    }

    /** @param current the address accepted before */
    Optional<IpAddress> agreed(Optional<IpAddress> current) {
        if (votes.values().stream().anyMatch(seen -> !seen.isLoopback())) {
            votes.values().removeIf(IpAddress::isLoopback);
        }
        if (votes.size() == 1) {
            Map.Entry<String, IpAddress> only = votes.entrySet().iterator().next();
            return disagreeing.contains(only.getKey())
                    ? Optional.empty()
                    : single(only.getKey(), only.getValue(), current);
        }
        Map<IpAddress, Integer> counts = new LinkedHashMap<>();
        votes.values().forEach(seen -> counts.merge(seen, 1, Integer::sum));
        counts.values().removeIf(count -> count < VOTES_MIN);
        return counts.keySet().stream()
                .max(Comparator.comparing(IpAddress::isPublic)
                        .thenComparing(counts::get)
                        .thenComparing(seen -> current.filter(seen::equals).isPresent()));
    }

    private Optional<IpAddress> single(String voter, IpAddress seen, Optional<IpAddress> current) {
        if (!voter.startsWith(TRACKER) || !seen.isPublic()) {
            return Optional.of(seen);
        }
        return current.isPresent() || hasLinks ? current : Optional.of(seen);
    }

    /** The realm in which an address can be dialled: the internet, a private network or the same machine. */
    public static String realm(IpAddress address) {
        return address.isPublic() ? "internet" : address.isLoopback() ? "machine" : "private";
    }
}
