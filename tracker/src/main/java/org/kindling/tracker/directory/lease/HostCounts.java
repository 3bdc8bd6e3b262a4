package org.kindling.tracker.directory.lease;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.tracker.directory.SeenHost;

/**
 * Counts the leases per host and per address prefix, and enforces their limits.
 *
 * <p>Loopback and private ranges are not counted. Rationale: they are unreachable from outside, and a whole laboratory
 * or company may share one address.
 */
public final class HostCounts {
    private final int perHostMax;
    private final int perSubnetMax;
    private final Map<Bytes, Integer> hosts = new LinkedHashMap<>();
    private final Map<Bytes, Integer> subnets = new LinkedHashMap<>();

    public HostCounts(int perHostMax, int perSubnetMax) {
        this.perHostMax = perHostMax;
        this.perSubnetMax = perSubnetMax;
    }

    /** Why the limits allow no other lease; empty if they allow one. */
    public Optional<AnnounceRejection> refusal(SeenHost seen) {
        if (hosts.getOrDefault(seen.host(), 0) >= perHostMax) {
            return Optional.of(AnnounceRejection.TOO_MANY_OF_ONE_HOST);
        }
        if (subnets.getOrDefault(seen.neighbourhood(), 0) >= perSubnetMax) {
            return Optional.of(AnnounceRejection.TOO_MANY_OF_ONE_NEIGHBOURHOOD);
        }
        return Optional.empty();
    }

    public void add(SeenHost seen) {
        if (!seen.isNearby()) {
            hosts.merge(seen.host(), 1, Integer::sum);
            subnets.merge(seen.neighbourhood(), 1, Integer::sum);
        }
    }

    public void remove(SeenHost seen) {
        if (!seen.isNearby()) {
            hosts.computeIfPresent(seen.host(), HostCounts::oneLess);
            subnets.computeIfPresent(seen.neighbourhood(), HostCounts::oneLess);
        }
    }

    /** The number of counted hosts; a host without a lease is not stored. */
    public int size() {
        return hosts.size();
    }

    private static @Nullable Integer oneLess(Bytes key, Integer count) {
        return count > 1 ? Integer.valueOf(count - 1) : null;
    }
}
