package org.kindling.protocol.bittorrent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/**
 * The address of a swarm member as returned by a tracker. Unverified until the peer has been dialled.
 *
 * @param id the peer id if the reply contains it (BEP 3's dictionaries), else empty
 */
public record SwarmPeer(IpAddress address, int port, Bytes id) {
    public SwarmPeer {
        Check.argument(port >= 1 && port <= 0xffff, "port %s is outside 1..65535", port);
        Check.argument(
                id.isEmpty() || id.size() == PeerId.SIZE, "a peer id has %s bytes, not %s", PeerId.SIZE, id.size());
    }

    /** A peer without an id. */
    public SwarmPeer(IpAddress address, int port) {
        this(address, port, Bytes.EMPTY);
    }

    /**
     * Parses an address from a tracker, IPv6 with or without brackets; empty if it is no IP address with a valid port.
     */
    static Optional<SwarmPeer> at(String address, long port) {
        boolean isBracketed = address.startsWith("[") && address.endsWith("]") && address.length() > 2;
        String literal = isBracketed ? address.substring(1, address.length() - 1) : address;
        return isPort(port)
                ? IpAddress.parse(literal).map(parsed -> new SwarmPeer(parsed, (int) port))
                : Optional.empty();
    }

    /** The endpoint to dial. */
    public Endpoint endpoint() {
        return new Endpoint(address.text(), port);
    }

    SwarmPeer withoutId() {
        return id.isEmpty() ? this : new SwarmPeer(address, port);
    }

    /** The peers without their ids. Avoids a copy where possible, because a tracker calls this for every announce. */
    static List<SwarmPeer> withoutIds(List<SwarmPeer> peers) {
        if (peers instanceof CompactPeers) {
            return peers;
        }
        for (SwarmPeer peer : peers) {
            if (!peer.id().isEmpty()) {
                return peers.stream().map(SwarmPeer::withoutId).toList();
            }
        }
        return List.copyOf(peers);
    }

    /** Whether this is a valid TCP port. */
    static boolean isPort(long port) {
        return port >= 1 && port <= 0xffff;
    }

    /** The peers with IPv4 addresses first, as in compact replies; otherwise in the same order. */
    static List<SwarmPeer> ipv4First(List<SwarmPeer> peers) {
        List<SwarmPeer> sorted = new ArrayList<>(peers);
        sorted.sort(Comparator.comparing(peer -> !peer.address().isIpv4()));
        return List.copyOf(sorted);
    }
}
