package org.kindling.peer.core.sync;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;

/**
 * Blocks that were requested in vain, with the links that failed to deliver them.
 *
 * <p>A link that sends a header must have its block. Rationale: where validators produce the blocks, headers cost only
 * signatures, so one validator could show a new peer a chain heavier than the real one and block its sync forever.
 */
final class FailedRequests {
    private static final int BLOCKS_MAX = 1_024;
    /** Failures per link until it counts as unable to deliver; one late response is tolerated. */
    private static final int FAILURES_MAX = 2;
    /** Total failures that suffice if no link that sent the header is left. */
    private static final int TOTAL_FAILURES_MAX = 6;

    private final Map<Hash, Map<LinkId, Integer>> failures = new BoundedMap<>(BLOCKS_MAX);

    void timedOut(Hash block, LinkId link) {
        add(block, link, 1);
    }

    void notFound(Hash block, LinkId link) {
        add(block, link, FAILURES_MAX);
    }

    private void add(Hash block, LinkId link, int weight) {
        failures.computeIfAbsent(block, any -> new LinkedHashMap<>()).merge(link, weight, Integer::sum);
    }

    void arrived(Hash block) {
        failures.remove(block);
    }

    /** Whether further requests are useless, given the links that sent the header. */
    boolean isUnavailable(Hash block, Collection<SyncPeer> senders) {
        Map<LinkId, Integer> failuresByLink = failures.getOrDefault(block, Collections.emptyMap());
        if (senders.isEmpty()) {
            return failuresByLink.values().stream().mapToInt(Integer::intValue).sum() >= TOTAL_FAILURES_MAX;
        }
        return !failuresByLink.isEmpty()
                && senders.stream()
                        .allMatch(sender -> sender.consecutiveTimeouts() >= FAILURES_MAX
                                || failuresByLink.getOrDefault(sender.link(), 0) >= FAILURES_MAX);
    }
}
