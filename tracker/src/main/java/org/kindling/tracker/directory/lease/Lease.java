package org.kindling.tracker.directory.lease;

import java.util.Comparator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.SeenHost;

/**
 * The entry of one peer in the directory until it expires. Immutable: a renewal creates another lease.
 *
 * @param seen the source address of the announce, or the address where the peer was reached before it announced
 * @param group the address group, see {@link GroupRule}
 * @param isVetted whether the record contains only the source address and a dial-back to it succeeded
 * @param listedSinceMillis start of the uninterrupted listing, by the clock of {@link ReplySigner}
 * @param announcedAtMillis last announce by the peer itself; {@link #NEVER} if there was none
 * @param lastSeenMillis last announce by the peer itself, or last report that it was reached
 * @param isNamed whether replies may contain the peer; {@code false} beyond the limits of its address
 */
public record Lease(
        PeerRecord record,
        NodeId node,
        SeenHost seen,
        Bytes group,
        boolean isVetted,
        long listedSinceMillis,
        long announcedAtMillis,
        long lastSeenMillis,
        long expiresAtMillis,
        boolean isNamed) {
    /** Before every real announce. */
    public static final long NEVER = 0;

    /** Earliest expiry first; no two leases are equal in this order. */
    public static final Comparator<Lease> BY_EXPIRY = Comparator.comparingLong(Lease::expiresAtMillis)
            .thenComparing(Lease::network)
            .thenComparing(Lease::node);

    /** A lease that replies may contain. */
    public Lease(
            PeerRecord record,
            NodeId node,
            SeenHost seen,
            Bytes group,
            boolean isVetted,
            long listedSinceMillis,
            long announcedAtMillis,
            long lastSeenMillis,
            long expiresAtMillis) {
        this(
                record,
                node,
                seen,
                group,
                isVetted,
                listedSinceMillis,
                announcedAtMillis,
                lastSeenMillis,
                expiresAtMillis,
                true);
    }

    public NetworkId network() {
        return record.network();
    }

    public boolean isExpiredAt(long nowMillis) {
        return expiresAtMillis <= nowMillis;
    }

    /** Whether replies may contain the peer and its record has an endpoint that others can dial. */
    public boolean isDialable() {
        return isNamed && !record.endpoints().isEmpty() && isUsefulTo(seen);
    }

    /** Whether a host can dial the peer: to another machine, a loopback address is its own. */
    public boolean isUsefulTo(SeenHost host) {
        return host.isLoopback() || !record.endpoints().stream().allMatch(Endpoint::isLoopback);
    }

    /** Whether the record contains the source address of its announce. */
    public boolean hasSourceAddress() {
        return recordContains(record, seen);
    }

    /**
     * Whether a successful dial-back applies to the whole record: it contains only the source address of its announce.
     */
    public boolean canBeVetted() {
        return seen.isOnlyHomeOf(record);
    }

    /** Whether the earlier lease was vetted and has the same source address and endpoints. */
    public boolean inheritsVetting(Lease before) {
        return before.isVetted && seen.equals(before.seen) && record.endpoints().equals(before.record.endpoints());
    }

    public Lease vetted(boolean isReached) {
        return new Lease(
                record,
                node,
                seen,
                group,
                isReached,
                listedSinceMillis,
                announcedAtMillis,
                lastSeenMillis,
                expiresAtMillis,
                isNamed);
    }

    Lease named(boolean isAllowed) {
        return new Lease(
                record,
                node,
                seen,
                group,
                isVetted,
                listedSinceMillis,
                announcedAtMillis,
                lastSeenMillis,
                expiresAtMillis,
                isAllowed);
    }

    /** A copy for a peer that is known to be alive now, with a new expiry. */
    public Lease renewed(long nowMillis, long untilMillis) {
        return new Lease(
                record,
                node,
                seen,
                group,
                isVetted,
                listedSinceMillis,
                announcedAtMillis,
                nowMillis,
                untilMillis,
                isNamed);
    }

    public static boolean recordContains(PeerRecord record, SeenHost seen) {
        return record.endpoints().stream().anyMatch(seen::matches);
    }
}
