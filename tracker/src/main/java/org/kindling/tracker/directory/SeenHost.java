package org.kindling.tracker.directory;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.PeerRecord;

/**
 * The source address of a connection or datagram: the only property of a client that it cannot choose freely.
 *
 * @param ip an IPv4-mapped IPv6 address is stored as IPv4
 */
public record SeenHost(IpAddress ip) {
    /** @param address 4 bytes (IPv4) or 16 (IPv6) */
    public SeenHost(Bytes address) {
        this(new IpAddress(address));
    }

    /** Whether the client runs on this machine. */
    public boolean isLoopback() {
        return ip.isLoopback();
    }

    /** Whether the address is loopback or in a private, shared or link-local range. */
    public boolean isNearby() {
        return !ip.isPublic();
    }

    /** See {@link IpAddress#hostPrefix}. */
    public Bytes host() {
        return ip.hostPrefix();
    }

    /** The unit for limits per provider: an IPv4 /24, or an IPv6 /48. */
    public Bytes neighbourhood() {
        return ip.isIpv4() ? ip.bytes().slice(0, 3) : ip.bytes().slice(0, 6);
    }

    /** Whether the endpoint leads to this address; for loopback, any loopback name or address does. */
    public boolean matches(Endpoint endpoint) {
        boolean isSame = endpoint.ip().filter(ip::equals).isPresent();
        return isSame || (isLoopback() && endpoint.isLoopback());
    }

    /**
     * Whether every endpoint of the record leads to this address.
     *
     * <p>Rationale: a successful dial to one endpoint proves nothing about the others, which peers may dial first.
     */
    public boolean isOnlyHomeOf(PeerRecord record) {
        return !record.endpoints().isEmpty() && record.endpoints().stream().allMatch(this::matches);
    }

    /** Dotted decimal or the canonical form of RFC 5952, without brackets. */
    public String text() {
        return ip.text();
    }

    @Override
    public String toString() {
        return text();
    }
}
