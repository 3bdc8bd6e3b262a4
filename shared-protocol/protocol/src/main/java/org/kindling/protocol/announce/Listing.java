package org.kindling.protocol.announce;

import org.kindling.protocol.Check;
import org.kindling.protocol.identity.PeerRecord;

/**
 * A peer listed by a tracker, with the tracker's claims about it.
 *
 * @param announcedSecondsAgo time since the peer's last announce; {@link #SECONDS_MAX} also stands for longer times
 * @param isReached whether the tracker itself could connect to the peer
 */
public record Listing(PeerRecord record, int announcedSecondsAgo, boolean isReached) {
    /** The largest number of seconds that can be encoded. */
    public static final int SECONDS_MAX = 0x7fff;

    public Listing {
        Check.argument(
                announcedSecondsAgo >= 0 && announcedSecondsAgo <= SECONDS_MAX,
                "%s seconds are outside 0..%s",
                announcedSecondsAgo,
                SECONDS_MAX);
    }

    private static final int REACHED = 0x8000;

    /** The claims in 16 bits: the highest bit is {@code isReached}, the others are the seconds. */
    int claim() {
        return announcedSecondsAgo | (isReached ? REACHED : 0);
    }

    static Listing of(PeerRecord record, int claim) {
        return new Listing(record, claim & SECONDS_MAX, (claim & REACHED) != 0);
    }
}
