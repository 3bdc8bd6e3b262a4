package org.kindling.protocol.bittorrent;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.identity.IpAddress;

/**
 * A BitTorrent tracker's reply to an announce over HTTP (BEP 3).
 *
 * @param intervalSeconds time until the next announce, at most {@link #INTERVAL_SECONDS_MAX}
 * @param minIntervalSeconds the requested minimum time between announces; 0 if absent
 * @param peers at most {@link #PEERS_MAX}, IPv4 first. May include the caller itself, as with opentracker
 */
public record SwarmReply(
        int intervalSeconds, int minIntervalSeconds, SwarmCounts counts, List<SwarmPeer> peers, Notes notes) {
    /** One day; longer intervals are reduced to it. */
    public static final int INTERVAL_SECONDS_MAX = 24 * 60 * 60;

    /** The interval if a tracker states none; the usual default of BitTorrent clients. */
    public static final int INTERVAL_SECONDS_USUAL = 30 * 60;

    /** The maximum number of peers; a decoder ignores the rest. Trackers return at most 200. */
    public static final int PEERS_MAX = 512;

    public SwarmReply {
        peers = SwarmPeer.ipv4First(peers);
        Check.argument(isInterval(intervalSeconds), "interval %s s is outside a day", intervalSeconds);
        Check.argument(isInterval(minIntervalSeconds), "minimum interval %s s is outside a day", minIntervalSeconds);
        Check.argument(peers.size() <= PEERS_MAX, "%s peers, at most %s", peers.size(), PEERS_MAX);
    }

    /** A copy with another warning. */
    public SwarmReply withWarning(String text) {
        Notes other = new Notes(notes.externalIp(), notes.trackerId(), text);
        return new SwarmReply(intervalSeconds, minIntervalSeconds, counts, peers, other);
    }

    private static boolean isInterval(int seconds) {
        return seconds >= 0 && seconds <= INTERVAL_SECONDS_MAX;
    }

    /**
     * Optional fields of a reply.
     *
     * @param externalIp the caller's address as the tracker saw it (BEP 24), 4 or 16 bytes; empty if absent
     * @param trackerId to be sent with the next announce, at most {@link #TRACKER_ID_BYTES_MAX}; empty if absent
     * @param warning text for users, at most {@link #WARNING_CHARACTERS_MAX} {@link Printable} characters; empty if
     *     absent
     */
    public record Notes(Bytes externalIp, Bytes trackerId, String warning) {
        /** No optional fields. */
        public static final Notes NONE = new Notes(Bytes.EMPTY, Bytes.EMPTY, "");

        /** The longest tracker id. */
        public static final int TRACKER_ID_BYTES_MAX = 256;

        /** The longest warning. */
        public static final int WARNING_CHARACTERS_MAX = 200;

        public Notes {
            externalIp = externalIp.isEmpty() ? externalIp : new IpAddress(externalIp).bytes();
            Check.argument(trackerId.size() <= TRACKER_ID_BYTES_MAX, "a tracker id of %s bytes", trackerId.size());
            Check.argument(
                    warning.length() <= WARNING_CHARACTERS_MAX && Printable.isPrintable(warning),
                    "the warning is not at most %s printable characters",
                    WARNING_CHARACTERS_MAX);
        }

        /** The caller's address as the tracker saw it. */
        public Optional<IpAddress> seenAt() {
            return externalIp.isEmpty() ? Optional.empty() : Optional.of(new IpAddress(externalIp));
        }
    }
}
