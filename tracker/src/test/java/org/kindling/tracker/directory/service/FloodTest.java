package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.tracker.Heap;
import org.kindling.tracker.directory.DirectoryLimits;

/** New peers and networks far beyond the capacity: the memory in use does not grow after the directory is full. */
final class FloodTest {
    private static final int ROOM = 2_000;
    private static final long EXPIRY_MILLIS =
            AnnouncingPeer.at(1, DirectoryFixture.host(1, 1, 1, 1)).expiryMillis();
    private static final long SLACK_BYTES = 2L << 20;

    private final SplittableRandom random = new SplittableRandom(11);

    @Test
    void thirtyThousandPeersTakeTheMemoryOfTwoThousand() {
        NetworkId network = DirectoryFixture.network(1);

        flood(small(), 30_000, () -> network);
    }

    @Test
    void thirtyThousandNetworksTakeTheMemoryOfTwoThousand() {
        flood(small(), 30_000, this::network);
    }

    @Test
    @Tag("long")
    void aMillionPeersTakeTheMemoryOfFiftyThousand() {
        NetworkId network = DirectoryFixture.network(1);

        flood(DirectoryLimits.standard(), 1_000_000, () -> network);
    }

    @Test
    @Tag("long")
    void aMillionNetworksTakeTheMemoryOfTenThousand() {
        flood(DirectoryLimits.standard(), 1_000_000, this::network);
    }

    private static DirectoryLimits small() {
        return DirectoryFixture.limits(to -> {
            to.networksMax = ROOM;
            to.leasesMax = ROOM;
        });
    }

    private void flood(DirectoryLimits limits, int peers, Supplier<NetworkId> networks) {
        long before = Heap.used();
        DirectoryFixture fixture = new DirectoryFixture(limits);
        try {
            arrive(fixture, peers / 4, networks);
            long full = Heap.used();
            int listed = fixture.peersListed();

            arrive(fixture, 3 * peers / 4, networks);

            long after = Heap.used();
            assertThat(after - full)
                    .as("%s listed in %s bytes", listed, full - before)
                    .isLessThan(SLACK_BYTES);
            assertThat(fixture.peersListed())
                    .isLessThanOrEqualTo(limits.leasesMax())
                    .isGreaterThan(listed / 2);
            System.out.printf(
                    "flood: %d peers, %d listed in %d bytes each; %d bytes more after all of them%n",
                    peers, listed, (full - before) / listed, after - full);
        } finally {
            Reference.reachabilityFence(fixture);
        }
    }

    /** Uses {@link Directory#known}, which needs no signature; signing would take most of the time. */
    private void arrive(DirectoryFixture fixture, int peers, Supplier<NetworkId> networks) {
        for (int i = 0; i < peers; i++) {
            fixture.directory().known(List.of(record(networks.get())), fixture.nowMillis());
            if (i % 100 == 0) {
                fixture.passMillis(1);
            }
        }
    }

    private PeerRecord record(NetworkId network) {
        IpAddress ip = new IpAddress(bytes(4));
        while (!ip.isPublic()) {
            ip = new IpAddress(bytes(4));
        }
        PeerRecord.Content content = new PeerRecord.Content(
                network,
                new PublicKey(bytes(PublicKey.SIZE)),
                1,
                List.of(new Endpoint(ip.text(), 7_000)),
                List.of(Role.FULL),
                0,
                EXPIRY_MILLIS);
        return new PeerRecord(content, new Signature(bytes(64)));
    }

    private NetworkId network() {
        return new NetworkId(new Hash(bytes(Hash.SIZE)));
    }

    private Bytes bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
