package org.kindling.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.cluster.ClusterOptions;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.QueueLimits;
import org.kindling.tracker.directory.service.AnnouncingPeer;
import org.kindling.tracker.directory.service.DirectoryFixture;
import org.kindling.tracker.directory.service.SwarmClient;

final class TrackerMemoryTest {
    private static final TrackerOptions ALONE = TrackerOptions.standard();
    private static final TrackerOptions REPLICA =
            ALONE.with(ClusterOptions.of(List.of(new Endpoint("127.0.0.1", ClusterOptions.PORT_USUAL))));

    @Test
    void limitsGrowWithTheHeapUpToTheStandard() {
        for (TrackerOptions options : List.of(ALONE, REPLICA, ALONE.withoutSignalling())) {
            int before = 1;
            for (long heapBytes = -(8L << 20); heapBytes < 2L << 30; heapBytes += 8L << 20) {
                TrackerOptions fitted = TrackerMemory.fit(options, heapBytes);

                assertThat(fitted.directoryLimits().leasesMax()).isGreaterThanOrEqualTo(before);
                assertThat(fitted.httpLimits().signalling().isOn())
                        .isEqualTo(options.httpLimits().signalling().isOn());
                before = fitted.directoryLimits().leasesMax();
            }
            assertThat(TrackerMemory.fit(options, 2L << 30)).isEqualTo(options);
        }
    }

    @Test
    void aFullDirectoryKeepsItsPeersInHalfOfTheHeap() {
        long heapBytes = 40L << 20;
        DirectoryLimits limits = TrackerMemory.fit(ALONE, heapBytes).directoryLimits();
        DirectoryFixture fixture = new DirectoryFixture(limits.with(QueueLimits.none()));
        long before = Heap.usedWithBuffers();

        for (int i = 0; i < limits.leasesMax(); i++) {
            fixture.announce(
                    AnnouncingPeer.at(i, DirectoryFixture.host(60 + i / 250, i % 250, 1, 1))
                            .in(DirectoryFixture.network(i % limits.networksMax())),
                    Announce.Occasion.REGULAR);
        }
        for (int i = 0; i < 2 * limits.bare().peersMax(); i++) {
            SwarmClient.at(DirectoryFixture.host(20, i >> 8, i, 1))
                    .in(SwarmClient.swarm(i))
                    .announce(SwarmEvent.COMPLETED, fixture);
        }

        assertThat(Heap.usedWithBuffers() - before).isLessThan(heapBytes / 2);
        assertThat(fixture.peersListed()).isEqualTo(limits.leasesMax());
    }
}
