package org.kindling.tracker.directory.lease;

import java.util.Optional;
import org.kindling.protocol.BoundedMap;

/**
 * The peers that have left recently.
 *
 * <p>Rationale: updates from other directories arrive in any order, and a late one from before the departure must not
 * list the peer again.
 *
 * @param <K> identity of the peer
 * @param <V> details of the departure
 */
public final class RecentDepartures<K, V> {
    /**
     * Beyond this limit the oldest departures are forgotten; a late update can then list the peer until its lease
     * expires.
     */
    public static final int REMEMBERED_MAX = 5_000;

    private final BoundedMap<K, V> departures = new BoundedMap<>(REMEMBERED_MAX);

    /** Replaces an earlier departure of the same peer. */
    public void add(K peer, V details) {
        departures.renew(peer, details);
    }

    public Optional<V> find(K peer) {
        return Optional.ofNullable(departures.get(peer));
    }

    public int size() {
        return departures.size();
    }
}
