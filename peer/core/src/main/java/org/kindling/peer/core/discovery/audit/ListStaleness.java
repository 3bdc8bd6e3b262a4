package org.kindling.peer.core.discovery.audit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;

/**
 * Detects a tracker that claims to have heard of nearly all listed peers longer ago than an announce interval.
 *
 * <p>A lease lasts three announce intervals, so at least a third of an honest tracker's list has announced within one
 * interval, even if all peers fail at once; the check allows one and a half. A tracker that hardly ever names such
 * fresh peers does so to avoid {@link TrackerProbes}. The verdict needs eight consecutive answers, a minute apart,
 * because an outage of the tracker makes one or two answers look the same.
 */
final class ListStaleness {
    private static final int ANSWERS_MIN = 8;
    private static final long PAUSE_MILLIS_MIN = 50_000;
    private static final int LISTINGS_MIN = 64;
    private static final int FRESH_SHARE = 5;
    private static final long INTERVAL_MILLIS_MIN = 60_000;

    private final Deque<Count> counts = new ArrayDeque<>();

    private record Count(long atMillis, int listings, long fresh) {}

    /** The tracker did not answer: its list may legitimately be old, so the count starts anew. */
    void silent() {
        counts.clear();
    }

    /** @return the reason for suspicion, if there is one */
    Optional<TrackerFault> answered(AnnounceReply reply) {
        long nowMillis = reply.head().content().timeMillis();
        if (!counts.isEmpty() && nowMillis - counts.getLast().atMillis() < PAUSE_MILLIS_MIN) {
            return Optional.empty();
        }
        long freshSecondsMax = Math.max(INTERVAL_MILLIS_MIN, reply.intervalMillis()) * 3 / 2 / 1_000;
        long fresh = reply.content().listings().stream()
                .mapToInt(Listing::announcedSecondsAgo)
                .filter(seconds -> seconds <= freshSecondsMax)
                .count();
        counts.addLast(new Count(nowMillis, reply.content().listings().size(), fresh));
        if (counts.size() > ANSWERS_MIN) {
            counts.removeFirst();
        }
        int listings = counts.stream().mapToInt(Count::listings).sum();
        long freshTotal = counts.stream().mapToLong(Count::fresh).sum();
        boolean isStale =
                counts.size() == ANSWERS_MIN && listings >= LISTINGS_MIN && freshTotal * FRESH_SHARE < listings;
        return isStale ? Optional.of(Kind.LIST_STALE.with(listings, freshTotal)) : Optional.empty();
    }
}
