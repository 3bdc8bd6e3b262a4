package org.kindling.protocol.announce;

import java.util.List;
import java.util.Locale;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * A peer's announce to a tracker: registers the peer and asks for others (BEP 3's announce with a signed record).
 *
 * @param want the maximum number of peers in the reply, 0 to {@link #WANT_MAX}
 * @param nonce {@link TrackerHead#NONCE_SIZE} bytes that the signed reply repeats, to prevent replays
 * @param about nodes whose listing status the reply reports, at most {@link #ABOUT_MAX}
 * @param ticket the waiting ticket from the tracker's last reply, at most {@link #TICKET_BYTES_MAX}; empty without one
 */
public record Announce(
        NetworkId network,
        PeerRecord record,
        Occasion occasion,
        int want,
        Bytes nonce,
        List<NodeId> about,
        Bytes ticket) {
    /** The nonce of a caller that does not check whether the reply is fresh. */
    public static final Bytes NO_NONCE = Bytes.wrap(new byte[TrackerHead.NONCE_SIZE]);

    /** The maximum number of nodes in {@code about}. */
    public static final int ABOUT_MAX = 16;

    /** The longest time a full tracker makes a new peer wait for a place: 15 minutes, in milliseconds. */
    public static final long WAIT_MILLIS_MAX = 900_000;

    /**
     * How long a waiting ticket stays valid after the waiting time: 3 minutes, the duration of a lease, in
     * milliseconds.
     */
    public static final long COME_BACK_MILLIS_MAX = 180_000;

    /** The longest ticket, in bytes. Its content is opaque to all but the tracker. */
    public static final int TICKET_BYTES_MAX = 64;

    /** The maximum number of peers in a reply. */
    public static final int WANT_MAX = 50;

    /** The number of peers in a reply if the announce does not specify it. */
    public static final int WANT_USUAL = 32;

    /** The reason for an announce. */
    public enum Occasion {
        /** The peer has started; a tracker replies even if the peer announced a moment ago. */
        STARTED,
        /** The announce interval has passed. */
        REGULAR,
        /** The peer is shutting down and asks to be removed. */
        STOPPED;

        /** The name in an announce: lower case. */
        public String slug() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** An announce without nonce, status queries and ticket. */
    public Announce(NetworkId network, PeerRecord record, Occasion occasion, int want) {
        this(network, record, occasion, want, NO_NONCE, List.of());
    }

    /** An announce without a ticket. */
    public Announce(
            NetworkId network, PeerRecord record, Occasion occasion, int want, Bytes nonce, List<NodeId> about) {
        this(network, record, occasion, want, nonce, about, Bytes.EMPTY);
    }

    public Announce {
        about = List.copyOf(about);
        Check.argument(want >= 0 && want <= WANT_MAX, "want %s is outside 0..%s", want, WANT_MAX);
        Check.argument(
                nonce.size() == TrackerHead.NONCE_SIZE,
                "a nonce has %s bytes, not %s",
                TrackerHead.NONCE_SIZE,
                nonce.size());
        Check.argument(about.size() <= ABOUT_MAX, "asked about %s nodes, at most %s", about.size(), ABOUT_MAX);
        Check.argument(
                ticket.size() <= TICKET_BYTES_MAX, "a ticket of %s bytes, at most %s", ticket.size(), TICKET_BYTES_MAX);
    }

    /** The same announce with a ticket. */
    public Announce with(Bytes other) {
        return new Announce(network, record, occasion, want, nonce, about, other);
    }
}
