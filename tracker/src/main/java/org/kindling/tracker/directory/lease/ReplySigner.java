package org.kindling.tracker.directory.lease;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.identity.NodeId;

/**
 * Signs replies, so that peers can prove contradictions of the tracker.
 *
 * <p>The signed time never decreases. Rationale: "listed from A to B" and "not listed at C" contradict each other only
 * if the signed times follow the order of events.
 *
 * <p>A snapshot of the members is taken every ten seconds, and no two snapshots have the same time. Rationale: peers
 * that announce within ten seconds can compare the snapshots they received; two snapshots with one time could differ
 * without any fraud.
 *
 * <p>Signing takes 60 µs of the directory's thread, a snapshot of 50,000 members 60 ms.
 */
public final class ReplySigner {
    /**
     * The set of members of one network at one moment.
     *
     * @param takenAtMillis by the clock of {@link ReplySigner}; 0 if no snapshot was taken yet
     * @param members the RFC 9162 root over the sorted node ids
     */
    record NetworkSnapshot(long takenAtMillis, Hash members) {
        static final NetworkSnapshot NONE = new NetworkSnapshot(0, Hash.sha256());
    }

    static final long SNAPSHOT_MILLIS = 10_000;

    private final KeyPair key;
    private final long upSinceMillis;
    private long nowMillis;
    private long lastSnapshotMillis;

    /** @param upSinceMillis when the tracker was started, Unix time */
    public ReplySigner(KeyPair key, long upSinceMillis) {
        this.key = key;
        this.upSinceMillis = upSinceMillis;
        this.nowMillis = upSinceMillis;
    }

    /** The current time, which never decreases. */
    public long monotonicMillis(long clockMillis) {
        nowMillis = Math.max(nowMillis, clockMillis);
        return nowMillis;
    }

    /** A secret derived from the key, different for each purpose. */
    public Bytes secret(Domain purpose) {
        return Hash.tagged(purpose, key.seed().toArray()).bytes();
    }

    /** @param listedSinceMillis by {@link #monotonicMillis}, 0 if the peer is not listed */
    public AnnounceReply sign(
            Announce announce, AnnounceReply.Content content, Swarm swarm, long listedSinceMillis, long clockMillis) {
        long now = monotonicMillis(clockMillis);
        NetworkSnapshot networkSnapshot = swarm.networkSnapshot();
        if (networkSnapshot.takenAtMillis() == 0 || now - networkSnapshot.takenAtMillis() >= SNAPSHOT_MILLIS) {
            lastSnapshotMillis = Math.max(now, lastSnapshotMillis + 1);
            networkSnapshot = new NetworkSnapshot(lastSnapshotMillis, MerkleTree.root(sortedIds(swarm)));
            swarm.store(networkSnapshot);
        }
        TrackerHead head = new TrackerHead.Content(
                        announce.network(),
                        key.publicKey(),
                        announce.nonce(),
                        announce.record().nodeId(),
                        now,
                        upSinceMillis,
                        listedSinceMillis,
                        networkSnapshot.takenAtMillis(),
                        swarm.size(),
                        networkSnapshot.members(),
                        content.digest())
                .sign(key);
        return new AnnounceReply(content, head);
    }

    private static List<Bytes> sortedIds(Swarm swarm) {
        return swarm.leases().stream()
                .map(Lease::node)
                .sorted()
                .map(NodeId::bytes)
                .toList();
    }
}
