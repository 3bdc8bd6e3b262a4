package org.kindling.tracker.directory.service;

import java.nio.ByteBuffer;
import java.util.List;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.tracker.directory.SeenHost;

/** A peer as a tracker sees it: a key, an address, and a record that changes only with its sequence. */
public record AnnouncingPeer(
        KeyPair key, SeenHost seen, Endpoint endpoint, NetworkId network, long sequence, long expiryMillis) {
    private static final long FAR_AHEAD_MILLIS = 1_800_000_000_000L + 12 * 3_600_000L;

    public static AnnouncingPeer at(int number, SeenHost seen) {
        byte[] seed = ByteBuffer.allocate(4).putInt(number).array();
        return new AnnouncingPeer(
                KeyPair.fromSeed(Hash.sha256(seed).bytes()),
                seen,
                new Endpoint(seen.text(), 7000),
                DirectoryFixture.NETWORK,
                1,
                FAR_AHEAD_MILLIS);
    }

    public AnnouncingPeer in(NetworkId other) {
        return new AnnouncingPeer(key, seen, endpoint, other, sequence, expiryMillis);
    }

    public AnnouncingPeer withSequence(long other) {
        return new AnnouncingPeer(key, seen, endpoint, network, other, expiryMillis);
    }

    AnnouncingPeer withExpiryMillis(long other) {
        return new AnnouncingPeer(key, seen, endpoint, network, sequence, other);
    }

    public AnnouncingPeer seenFrom(SeenHost other) {
        return new AnnouncingPeer(key, other, endpoint, network, sequence, expiryMillis);
    }

    public NodeId node() {
        return NodeId.of(key.publicKey());
    }

    public PeerRecord record() {
        return recordAt(endpoint);
    }

    public PeerRecord recordAt(Endpoint... endpoints) {
        return new PeerRecord.Content(
                        network, key.publicKey(), sequence, List.of(endpoints), List.of(Role.FULL), 0, expiryMillis)
                .sign(key);
    }

    public Announce announce(Occasion occasion, int want) {
        return new Announce(network, record(), occasion, want);
    }

    public Announce announce(Occasion occasion) {
        return announce(occasion, 32);
    }
}
