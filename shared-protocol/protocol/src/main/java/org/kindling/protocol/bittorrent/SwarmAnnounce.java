package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Check;

/**
 * An announce to a BitTorrent tracker over either protocol (BEP 3, BEP 15).
 *
 * <p>It contains the peer's port but no address: address fields in a request ({@code ip=}, or the field of the
 * datagram) are never read. Rationale: otherwise any client could direct a swarm at any host.
 *
 * @param port the port the peer listens on; 0 if it does not listen, in which case it gets a reply but is not listed
 * @param want the maximum number of peers in the reply, or {@link #WANT_USUAL}; the tracker may return fewer
 */
public record SwarmAnnounce(
        InfoHash infoHash, PeerId peerId, int port, SwarmProgress progress, SwarmEvent event, int want) {
    /** The tracker's default number (BEP 15: -1). */
    public static final int WANT_USUAL = -1;

    public SwarmAnnounce {
        Check.argument(port >= 0 && port <= 0xffff, "port %s is outside 0..65535", port);
        Check.argument(want >= WANT_USUAL, "want %s is below %s", want, WANT_USUAL);
    }
}
