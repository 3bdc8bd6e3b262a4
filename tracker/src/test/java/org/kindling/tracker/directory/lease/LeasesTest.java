package org.kindling.tracker.directory.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.service.DirectoryFixture;

final class LeasesTest {
    private static final int FLOOD = 100_000;
    private static final int NETWORKS_MAX = 50;
    private static final int LEASES_MAX = 1_000;
    private static final Endpoint SOMEWHERE = new Endpoint("80.1.1.1", 7000);

    private final RandomGenerator random = new SplittableRandom(3);
    private final Leases leases = new Leases(DirectoryFixture.limits(to -> {
        to.networksMax = NETWORKS_MAX;
        to.leasesMax = LEASES_MAX;
    }));

    @Test
    void networksNeverExceedTheLimit() {
        for (int i = 0; i < FLOOD; i++) {
            leases.put(lease(new NetworkId(Hash.of(random(32))), 1_000 + i));
            if (i % 1_000 == 0) {
                assertThat(leases.directoryCounts(0).networks()).isLessThanOrEqualTo(NETWORKS_MAX);
            }
        }

        DirectoryCounts directoryCounts = leases.directoryCounts(NETWORKS_MAX);
        assertThat(directoryCounts.networks()).isEqualTo(NETWORKS_MAX);
        assertThat(directoryCounts.peers()).isEqualTo(NETWORKS_MAX);
        assertThat(leases.hostsCounted()).isLessThanOrEqualTo(NETWORKS_MAX);
    }

    @Test
    void peersNeverExceedTheLimit() {
        List<NetworkId> networks =
                random.ints(20).mapToObj(DirectoryFixture::network).toList();

        for (int i = 0; i < FLOOD; i++) {
            leases.put(lease(networks.get(i % networks.size()), 1_000 + i));
        }

        assertThat(leases.directoryCounts(0).peers()).isEqualTo(LEASES_MAX);
        assertThat(leases.hostsCounted()).isLessThanOrEqualTo(LEASES_MAX);
    }

    @Test
    void evictsTheEarliestExpiringLease() {
        Lease oldest = lease(DirectoryFixture.NETWORK, 10);
        leases.put(oldest);
        for (int i = 0; i < LEASES_MAX - 1; i++) {
            leases.put(lease(DirectoryFixture.NETWORK, 1_000));
        }
        Lease newest = lease(DirectoryFixture.NETWORK, 2_000);

        leases.put(newest);

        assertThat(leases.find(DirectoryFixture.NETWORK, oldest.node())).isEmpty();
        assertThat(leases.find(DirectoryFixture.NETWORK, newest.node())).contains(newest);
    }

    @Test
    void expiryReleasesEverything() {
        for (int i = 0; i < 500; i++) {
            leases.put(lease(DirectoryFixture.network(i % 30), 1_000 + i));
        }

        leases.dropExpired(1_500);

        assertThat(leases.directoryCounts(10)).isEqualTo(new DirectoryCounts(0, 0, 0, 0, 0, List.of()));
        assertThat(leases.hostsCounted()).isZero();
    }

    @Test
    void countsListTheMostRecentNetworks() {
        for (int i = 0; i < 5; i++) {
            leases.put(lease(DirectoryFixture.network(i), 1_000));
        }

        DirectoryCounts directoryCounts = leases.directoryCounts(2);

        assertThat(directoryCounts.networks()).isEqualTo(5);
        assertThat(directoryCounts.recent())
                .extracting(DirectoryCounts.Network::network)
                .containsExactly(
                        DirectoryFixture.network(3).toString(),
                        DirectoryFixture.network(4).toString());
    }

    private Lease lease(NetworkId network, long expiresAtMillis) {
        PeerRecord record = new PeerRecord(
                new PeerRecord.Content(
                        network, PublicKey.of(random(32)), 1, List.of(SOMEWHERE), List.of(), 0, expiresAtMillis),
                Signature.of(random(64)));
        SeenHost seen = new SeenHost(Bytes.of(random(4)));
        return new Lease(
                record, new NodeId(Bytes.of(random(20))), seen, seen.ip().group(), false, 0, 0, 0, expiresAtMillis);
    }

    private byte[] random(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }
}
