package org.kindling.peer.core.discovery.dial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.identity.Endpoint;

/**
 * The reasons of the latest failed dials, one per endpoint, for diagnosis.
 *
 * <p>Bounded: the endpoint with the oldest failure is removed first.
 */
public final class DialFailures {
    private static final int ENTRIES_MAX = 32;

    private final BoundedMap<Endpoint, PeerView.Refusal> latest = new BoundedMap<>(ENTRIES_MAX);

    public void add(PeerView.Refusal refusal) {
        latest.renew(refusal.endpoint(), refusal);
    }

    /** The endpoint has answered. */
    public void forget(Endpoint endpoint) {
        latest.remove(endpoint);
    }

    /** The latest failure at one of these endpoints. */
    public Optional<PeerView.Refusal> latest(List<Endpoint> endpoints) {
        return endpoints.stream()
                .flatMap(endpoint -> Optional.ofNullable(latest.get(endpoint)).stream())
                .max(Comparator.comparingLong(PeerView.Refusal::atMillis));
    }

    /** Latest first. */
    public List<PeerView.Refusal> all() {
        List<PeerView.Refusal> all = new ArrayList<>(latest.values());
        Collections.reverse(all);
        return all;
    }
}
