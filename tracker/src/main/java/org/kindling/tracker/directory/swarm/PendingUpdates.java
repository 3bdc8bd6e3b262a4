package org.kindling.tracker.directory.swarm;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.lease.RecordUpdate;

/**
 * Updates from announces and dial-backs that wait to be sent to the other directories.
 *
 * <p>Holds only the latest update of each peer, and drops the oldest when full. Rationale: a flood of announces must
 * exhaust neither this queue nor the other directories; live peers announce again.
 *
 * <p>Used by the directory's thread.
 */
public final class PendingUpdates {
    private final int signedMax;
    private final int bareMax;
    private final Map<Peer, RecordUpdate> signed = new LinkedHashMap<>();
    private final Map<AddressOnlyUpdate.Place, AddressOnlyUpdate> bare = new LinkedHashMap<>();
    private long dropped;

    /**
     * Creates an empty queue.
     *
     * @param signedMax limit for updates of peers with a record
     * @param bareMax limit for updates of address-only peers
     */
    public PendingUpdates(int signedMax, int bareMax) {
        Check.argument(signedMax >= 1 && bareMax >= 1, "the limit of waiting updates must be positive");
        this.signedMax = signedMax;
        this.bareMax = bareMax;
    }

    /** The number of updates dropped because the queue was full. */
    public long dropped() {
        return dropped;
    }

    /** Removes and returns the oldest updates, at most {@code countMax}. */
    public List<RecordUpdate> takeSigned(int countMax) {
        return take(signed, countMax);
    }

    /** Removes and returns the oldest updates of address-only peers, at most {@code countMax}. */
    public List<AddressOnlyUpdate> takeBare(int countMax) {
        return take(bare, countMax);
    }

    public void add(RecordUpdate update) {
        put(signed, Peer.of(update.record()), update, signedMax);
    }

    public void add(AddressOnlyUpdate update) {
        put(bare, update.place(), update, bareMax);
    }

    private <K, V> void put(Map<K, V> waiting, K key, V value, int capacity) {
        boolean isNew = waiting.remove(key) == null;
        if (isNew && waiting.size() >= capacity) {
            waiting.remove(waiting.keySet().iterator().next());
            dropped++;
        }
        waiting.put(key, value);
    }

    private static <V> List<V> take(Map<?, V> waiting, int countMax) {
        List<V> taken = new ArrayList<>();
        Iterator<V> oldest = waiting.values().iterator();
        while (oldest.hasNext() && taken.size() < countMax) {
            taken.add(oldest.next());
            oldest.remove();
        }
        return taken;
    }

    /** The identity of a peer in its network. */
    public record Peer(NetworkId network, NodeId node) {
        public static Peer of(PeerRecord record) {
            return new Peer(record.network(), record.nodeId());
        }
    }
}
