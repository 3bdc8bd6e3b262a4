package org.kindling.peer.shell.net;

import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.BoundedMap;

/**
 * The latest connection failure of each target, for {@value #TARGETS_MAX} targets at most; the oldest is dropped first.
 * Thread-safe.
 *
 * <p>A target is the endpoint of a peer, the URL of a tracker or the name of a seed.
 */
public final class RecentFailures {
    private static final int TARGETS_MAX = 256;

    private final BoundedMap<String, ConnectionFailure> latest = new BoundedMap<>(TARGETS_MAX);

    /** Replaces the failure of a target; empty if its latest attempt had none. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public synchronized void set(String target, Optional<ConnectionFailure> failure) {
        latest.remove(target);
        failure.ifPresent(present -> latest.put(target, present));
    }

    public synchronized Map<String, ConnectionFailure> all() {
        return Map.copyOf(latest);
    }
}
