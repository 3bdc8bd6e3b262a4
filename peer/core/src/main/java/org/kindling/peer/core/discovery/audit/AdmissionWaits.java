package org.kindling.peer.core.discovery.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.PublicKey;

/**
 * How long trackers delay this peer's admission to their lists.
 *
 * <p>A crowded tracker may delay it for {@link Announce#WAIT_MILLIS_MAX} from the first announce. The wait starts anew
 * if this peer announces later than the tracker's return window allows, from another address, or to another run of the
 * tracker (the ticket is then void), or if the tracker has listed this peer in between (a full tracker reassigns the
 * place). All waits together are limited to one hour, and they end only when an answer shows that this peer has been
 * listed for a while.
 *
 * <p>Rationale: a tracker that never lists this peer, or lists it only briefly, hides it from new peers, whatever
 * reason it gives.
 */
public final class AdmissionWaits {
    private static final long TOLERANCE_MILLIS = 60_000;
    private static final long TOTAL_WAIT_MILLIS_MAX = 4 * Announce.WAIT_MILLIS_MAX;
    private static final long LISTED_MILLIS_MIN = 10_000;

    private final Map<String, Wait> waits = new LinkedHashMap<>();

    /** What a ticket is bound to. */
    private record TicketScope(String seenHost, PublicKey tracker, long upSinceMillis) {
        static TicketScope of(AnnounceReply reply) {
            TrackerHead.Content head = reply.head().content();
            return new TicketScope(reply.seenHost(), head.tracker(), head.upSinceMillis());
        }
    }

    /** @param scope {@code null} while this peer is listed, which voids earlier tickets */
    private record Wait(@Nullable TicketScope scope, long firstMillis, long sinceMillis, long dueMillis) {
        boolean isFair() {
            return dueMillis - sinceMillis <= Announce.WAIT_MILLIS_MAX + TOLERANCE_MILLIS
                    && dueMillis - firstMillis <= TOTAL_WAIT_MILLIS_MAX + TOLERANCE_MILLIS;
        }
    }

    /** Whether an answer without a listing asks this peer to wait, within the permitted time. */
    public boolean isFair(String tracker, AnnounceReply reply, long nowMillis) {
        if (!reply.isToldToWait()) {
            return false;
        }
        TicketScope scope = TicketScope.of(reply);
        long dueMillis = nowMillis + reply.intervalMillis();
        Wait before = waits.get(tracker);
        Wait wait = before == null || nowMillis > before.dueMillis() + Announce.COME_BACK_MILLIS_MAX
                ? new Wait(scope, nowMillis, nowMillis, dueMillis)
                : new Wait(
                        scope,
                        before.firstMillis(),
                        scope.equals(before.scope()) ? before.sinceMillis() : nowMillis,
                        dueMillis);
        waits.put(tracker, wait);
        return wait.isFair();
    }

    /** The answer of this tracker lists this peer. */
    public void listed(String tracker, AnnounceReply reply, long nowMillis) {
        TrackerHead.Content head = reply.head().content();
        boolean isLasting = head.timeMillis() - head.listedSinceMillis() >= LISTED_MILLIS_MIN;
        waits.computeIfPresent(
                tracker,
                (any, before) -> isLasting
                        ? null
                        : new Wait(null, before.firstMillis(), nowMillis, nowMillis + reply.intervalMillis()));
    }
}
