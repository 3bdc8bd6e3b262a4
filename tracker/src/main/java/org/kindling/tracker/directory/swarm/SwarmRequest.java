package org.kindling.tracker.directory.swarm;

import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.tracker.directory.SeenHost;

/**
 * An announce by a BitTorrent client, as the directory receives it.
 *
 * @param seen the source address, proven by the TCP connection or by the connection id of the datagram
 * @param reach the address families the reply can carry
 * @param isNamingIds whether the reply contains peer ids
 */
public record SwarmRequest(SwarmAnnounce announce, SeenHost seen, Reach reach, boolean isNamingIds) {
    /** The address families a reply can carry. */
    public enum Reach {
        /** UDP over IPv4. */
        IPV4,
        /** UDP over IPv6. */
        IPV6,
        /** HTTP. */
        BOTH
    }

    PackedAddress address() {
        return PackedAddress.of(seen.ip(), announce.port());
    }

    Zone zone() {
        return Zone.of(seen.ip());
    }

    boolean isSeeder() {
        return announce.progress().isSeeder();
    }

    PeerFilter peerFilter() {
        return new PeerFilter(reach, zone(), address());
    }

    /**
     * Accepts peers that the reply can carry and the client can dial, except the client itself. Created once per reply.
     */
    record PeerFilter(Reach reach, Zone zone, PackedAddress asker) {
        boolean accepts(PackedAddress address, Zone peerZone) {
            boolean hasFamily = reach == Reach.BOTH || address.isIpv4() == (reach == Reach.IPV4);
            return hasFamily && zone.reaches(peerZone) && !address.equals(asker);
        }
    }
}
