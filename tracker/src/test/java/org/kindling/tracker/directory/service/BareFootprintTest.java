package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.tracker.Heap;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.swarm.AddressOnlyPeers;

/** The memory per address-only peer, when every peer has another address. */
final class BareFootprintTest {
    private static final int PEERS = 200_000;

    @Test
    void aPeerOfALargeSwarmTakesLessThanTwoHundredBytes() {
        assertThat(bytesEach(number -> 0)).isBetween(50L, 200L);
    }

    @Test
    void aPeerWithASwarmOfItsOwnTakesLessThanThreeHundredAndTwentyBytes() {
        assertThat(bytesEach(number -> number)).isBetween(100L, 320L);
    }

    private static long bytesEach(IntUnaryOperator swarmOf) {
        long before = Heap.used();
        AddressOnlyPeers peers = filled(swarmOf);
        try {
            assertThat(peers.size()).isEqualTo(PEERS);
            return (Heap.used() - before) / PEERS;
        } finally {
            Reference.reachabilityFence(peers);
        }
    }

    private static AddressOnlyPeers filled(IntUnaryOperator swarmOf) {
        BareLimits standard = BareLimits.standard();
        BareLimits limits = new BareLimits(
                standard.rhythm(),
                standard.swarms(),
                /* peersMax= */ PEERS,
                /* peersPerHostMax= */ 1,
                /* peersPerNeighbourhoodMax= */ 256,
                /* namedMax= */ 200,
                /* namedUsual= */ 50);
        AddressOnlyPeers peers = new AddressOnlyPeers(limits, GroupRule.byNetwork(), new SplittableRandom(1));
        for (int i = 0; i < PEERS; i++) {
            byte[] address =
                    ByteBuffer.allocate(4).putInt((20 << 24) + (i << 7)).array();
            SwarmClient client =
                    SwarmClient.at(new SeenHost(Bytes.wrap(address))).in(SwarmClient.swarm(swarmOf.applyAsInt(i)));
            peers.announce(client.ask(SwarmEvent.STARTED, 0), 0);
        }
        return peers;
    }
}
