package org.kindling.peer.core.dht;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.kindling.protocol.bittorrent.DhtContact;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.identity.Endpoint;

/**
 * Nodes that have answered, in one bucket for each number of leading bits that their ids share with the own one.
 *
 * <p>A full bucket takes a new node only in place of one that no longer answers. Rationale: nodes that have been online
 * for long are likely to stay, and new ones cannot crowd them out.
 */
final class RoutingTable {
    static final int BUCKET_SIZE = 8;

    private final DhtKey self;
    private final SortedMap<Integer, List<Entry>> buckets = new TreeMap<>();

    private static final class Entry {
        private final DhtContact contact;
        private long answeredMillis;
        private int failures;

        Entry(DhtContact contact, long answeredMillis) {
            this.contact = contact;
            this.answeredMillis = answeredMillis;
        }
    }

    RoutingTable(DhtKey self) {
        this.self = self;
    }

    int size() {
        return buckets.values().stream().mapToInt(List::size).sum();
    }

    /** Whether {@link #answered} would add a node with this id. */
    boolean hasRoomFor(DhtKey id) {
        List<Entry> bucket = bucket(id);
        return !id.equals(self)
                && bucket.stream().noneMatch(entry -> entry.contact.id().equals(id))
                && (bucket.size() < BUCKET_SIZE || bucket.stream().anyMatch(entry -> entry.failures > 0));
    }

    /** The node has answered a query. An id that is known at another endpoint stays there while that one answers. */
    void answered(DhtContact contact, long nowMillis) {
        List<Entry> bucket = bucket(contact.id());
        Optional<Entry> known = bucket.stream()
                .filter(entry -> entry.contact.id().equals(contact.id()))
                .findFirst();
        if (known.filter(entry -> entry.contact.equals(contact)).isPresent()) {
            known.get().answeredMillis = nowMillis;
            known.get().failures = 0;
        } else if (known.filter(entry -> entry.failures == 0).isEmpty()
                && !contact.id().equals(self)) {
            known.ifPresent(bucket::remove);
            if (bucket.size() == BUCKET_SIZE) {
                bucket.stream()
                        .max(Comparator.comparingInt(entry -> entry.failures))
                        .filter(entry -> entry.failures > 0)
                        .ifPresent(bucket::remove);
            }
            if (bucket.size() < BUCKET_SIZE) {
                bucket.add(new Entry(contact, nowMillis));
            }
        }
    }

    /** The node did not answer; after two failures in a row it is removed. */
    void failed(Endpoint endpoint) {
        for (List<Entry> bucket : buckets.values()) {
            bucket.removeIf(entry -> entry.contact.endpoint().equals(endpoint) && ++entry.failures > 1);
        }
    }

    private List<Entry> bucket(DhtKey id) {
        return buckets.computeIfAbsent(self.sharedBits(id), shared -> new ArrayList<>());
    }

    /** The known nodes closest to this key, closest first. */
    List<DhtContact> closest(DhtKey target) {
        return buckets.values().stream()
                .flatMap(List::stream)
                .map(entry -> entry.contact)
                .sorted((one, other) -> target.compareDistance(one.id(), other.id()))
                .limit(BUCKET_SIZE)
                .toList();
    }

    /** The node that has not answered for the longest time, if it was before this time. */
    Optional<DhtContact> oldest(long beforeMillis) {
        return buckets.values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.answeredMillis < beforeMillis)
                .min(Comparator.comparingLong(entry -> entry.answeredMillis))
                .map(entry -> entry.contact);
    }
}
