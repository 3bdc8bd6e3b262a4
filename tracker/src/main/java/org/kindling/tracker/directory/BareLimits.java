package org.kindling.tracker.directory;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.DirectoryLimits.Rhythm;

/**
 * Limits for address-only peers, which announce by BitTorrent's protocols without a signed record.
 *
 * @param rhythm announce interval and lease time. The minimum interval is sent but not enforced: clients take a refusal
 *     for a broken tracker
 * @param swarms which swarms are served
 * @param peersMax peers in all swarms together; the peer with the oldest announce is evicted. A swarm has at least one
 *     peer, so this also bounds the number of swarms
 * @param peersPerHostMax peers per address (per /64 for IPv6) in all swarms; does not apply to loopback and private
 *     ranges
 * @param peersPerNeighbourhoodMax peers per /24 (per /48 for IPv6) in all swarms
 * @param namedMax peers in one reply, whatever the request asks for
 * @param namedUsual peers in a reply if the request does not state a number
 */
public record BareLimits(
        Rhythm rhythm,
        SwarmRule swarms,
        int peersMax,
        int peersPerHostMax,
        int peersPerNeighbourhoodMax,
        int namedMax,
        int namedUsual) {
    private static final int NAMED_MAX = 200;
    private static final int NAMED_USUAL = 50;
    private static final int PEERS_PER_EMPTY_SWARM = 10;

    public BareLimits {
        Check.argument(peersMax >= 1, "the limit of peers must be positive");
        Check.argument(peersPerHostMax >= 1, "the limit of peers per host must be positive");
        Check.argument(
                peersPerNeighbourhoodMax >= peersPerHostMax, "the limit per neighbourhood is below the limit per host");
        Check.argument(
                namedMax >= 0 && namedMax <= SwarmReply.PEERS_MAX,
                "the number of peers in a reply is outside 0..%s",
                SwarmReply.PEERS_MAX);
        Check.argument(namedUsual >= 0 && namedUsual <= namedMax, "the usual number of peers exceeds the maximum");
    }

    /**
     * A million peers in any swarms.
     *
     * <p>512 per address: a client that shares many files announces each of them from there. Filling the million takes
     * two thousand addresses.
     */
    public static BareLimits standard() {
        return new BareLimits(
                usualIntervals(),
                SwarmRule.every(),
                /* peersMax= */ 1_000_000,
                /* peersPerHostMax= */ 512,
                /* peersPerNeighbourhoodMax= */ 2_048,
                NAMED_MAX,
                NAMED_USUAL);
    }

    /** A thousand peers of one network, for a directory inside a peer. */
    public static BareLimits standIn(NetworkId network) {
        SwarmRule own = SwarmRule.only(List.of(InfoHash.of(network)));
        return new BareLimits(
                usualIntervals(),
                own,
                /* peersMax= */ 1_000,
                /* peersPerHostMax= */ 32,
                /* peersPerNeighbourhoodMax= */ 128,
                NAMED_MAX,
                NAMED_USUAL);
    }

    /**
     * An interval of 15 minutes ± 90 s, and a lease of three intervals.
     *
     * <p>Rationale: opentracker also keeps peers for 45 minutes, but asks for announces half as often, so that one lost
     * announce loses a peer. A tracker that restarts with an empty directory is complete after one interval, so a short
     * interval is better.
     */
    private static Rhythm usualIntervals() {
        return new Rhythm(
                /* intervalMillis= */ 900_000,
                /* intervalJitterPercent= */ 10,
                /* intervalMillisMin= */ 300_000,
                /* leaseMillis= */ 2_700_000,
                /* clockSlackMillis= */ 0);
    }

    /** Swarms without peers whose completed downloads are remembered; the one that is empty for longest goes first. */
    public int emptySwarmsMax() {
        return Math.max(1, peersMax / PEERS_PER_EMPTY_SWARM);
    }

    public BareLimits with(SwarmRule other) {
        return new BareLimits(rhythm, other, peersMax, peersPerHostMax, peersPerNeighbourhoodMax, namedMax, namedUsual);
    }
}
