package org.kindling.tracker.directory.lease;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.tracker.directory.SeenHost;

/**
 * Counts the listed peers by address prefix: /8, /16 and /24 for IPv4; /24, /32 and /48 for IPv6. Loopback and private
 * ranges share one node.
 *
 * <p>Based on the IP tree of DISC-NG, which has a level per bit. Rationale for whole bytes: providers assign addresses
 * in such blocks, and three levels take a tenth of the memory.
 */
public final class AddressPrefixTree {
    /** A prefix counts as full when it holds this fraction of the directory's capacity: 1/8, 1/64, 1/512 by level. */
    private static final int[] CAPACITY_PARTS = {8, 64, 512};

    private static final int[] IPV4_BYTES = {1, 2, 3};
    private static final int[] IPV6_BYTES = {3, 4, 6};
    private static final long LOCAL = -1;

    private final int capacity;
    private final Node root = new Node();

    /** @param capacity the largest number of leases in the directory */
    public AddressPrefixTree(int capacity) {
        this.capacity = capacity;
    }

    private static final class Node {
        private int size;
        private @Nullable TreeMap<Long, Node> children;
        private @Nullable TreeSet<Lease> leases;

        Node child(long key) {
            if (children == null) {
                children = new TreeMap<>();
            }
            return children.computeIfAbsent(key, unknown -> new Node());
        }

        @Nullable
        Node find(long key) {
            return children == null ? null : children.get(key);
        }
    }

    public void add(Lease lease) {
        Node node = root;
        node.size++;
        for (long key : path(lease.seen())) {
            node = node.child(key);
            node.size++;
        }
        if (node.leases == null) {
            node.leases = new TreeSet<>(Lease.BY_EXPIRY);
        }
        node.leases.add(lease);
    }

    /** Removes a lease that is in the tree, and the nodes that are empty then. */
    public void remove(Lease lease) {
        Node node = root;
        node.size--;
        for (long key : path(lease.seen())) {
            Node next = node.child(key);
            next.size--;
            if (next.size == 0 && node.children != null) {
                node.children.remove(key);
            }
            node = next;
        }
        if (node.leases != null) {
            node.leases.remove(lease);
        }
    }

    /**
     * The lease to evict for a new peer: descends into the most crowded prefix at each level and takes the
     * earliest-expiring lease there.
     */
    public Optional<Lease> mostCrowded() {
        Node node = root;
        while (node.children != null && !node.children.isEmpty()) {
            Node largest = node;
            int largestSize = 0;
            for (Map.Entry<Long, Node> entry : node.children.entrySet()) {
                if (entry.getValue().size > largestSize) {
                    largestSize = entry.getValue().size;
                    largest = entry.getValue();
                }
            }
            node = largest;
        }
        return Optional.ofNullable(node.leases).map(TreeSet::first);
    }

    /** How full the most crowded prefix of this address is, 0 to 1; 0 for loopback and private ranges. */
    public double similarity(SeenHost seen) {
        if (seen.isNearby()) {
            return 0;
        }
        double occupancy = 0;
        Node node = root;
        long[] path = path(seen);
        for (int level = 0; level < path.length && node != null; level++) {
            node = node.find(path[level]);
            double full = Math.max(1, (double) capacity / CAPACITY_PARTS[level]);
            occupancy = Math.max(occupancy, node == null ? 0 : node.size / full);
        }
        return Math.min(1, occupancy);
    }

    /** One key per level. Each key starts with its length, so prefixes of different lengths never collide. */
    private static long[] path(SeenHost seen) {
        if (seen.isNearby()) {
            return new long[] {LOCAL};
        }
        Bytes ip = seen.ip().bytes();
        int[] lengths = seen.ip().isIpv4() ? IPV4_BYTES : IPV6_BYTES;
        long[] keys = new long[lengths.length];
        for (int level = 0; level < keys.length; level++) {
            keys[level] = ByteBuffer.allocate(Long.BYTES)
                    .put((byte) lengths[level])
                    .put(ip.slice(0, lengths[level]).toArray())
                    .getLong(0);
        }
        return keys;
    }
}
