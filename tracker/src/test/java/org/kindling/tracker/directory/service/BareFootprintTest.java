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
    void aPeerWhoseAddressIsNotCountedTakesLessThanFiftyFiveBytes() {
        assertThat(bytesEach(number -> number % 200, number -> (10 << 24) + number + 1))
                .isBetween(26L, 54L);
    }

    @Test
    void aPeerOfALargeSwarmTakesLessThanEightyBytes() {
        assertThat(bytesEach(number -> 0)).isBetween(50L, 79L);
    }

    @Test
    void aPeerWithASwarmOfItsOwnTakesLessThanTwoHundredBytes() {
        assertThat(bytesEach(number -> number)).isBetween(100L, 199L);
    }

    private static long bytesEach(IntUnaryOperator swarmOf) {
        return bytesEach(swarmOf, number -> (20 << 24) + (number << 7));
    }

    private static long bytesEach(IntUnaryOperator swarmOf, IntUnaryOperator addressOf) {
        long before = Heap.usedWithBuffers();
        AddressOnlyPeers peers = filled(swarmOf, addressOf);
        try {
            assertThat(peers.size()).isEqualTo(PEERS);
            return (Heap.usedWithBuffers() - before) / PEERS;
        } finally {
            Reference.reachabilityFence(peers);
        }
    }

    private static AddressOnlyPeers filled(IntUnaryOperator swarmOf, IntUnaryOperator addressOf) {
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
                    ByteBuffer.allocate(4).putInt(addressOf.applyAsInt(i)).array();
            SwarmClient client =
                    SwarmClient.at(new SeenHost(Bytes.wrap(address))).in(SwarmClient.swarm(swarmOf.applyAsInt(i)));
            peers.announce(client.ask(SwarmEvent.STARTED, 0), 0);
        }
        return peers;
    }
}
