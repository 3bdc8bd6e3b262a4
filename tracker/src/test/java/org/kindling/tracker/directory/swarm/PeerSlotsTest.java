package org.kindling.tracker.directory.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.PeerId;

final class PeerSlotsTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private record Peer(int swarm, PackedAddress address, Bytes id, Zone zone, boolean isSeeder, int seconds) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 255, 256, 2_500, Integer.MAX_VALUE})
    void keepsEveryFieldAndTheOrderAtEachWidthOfLinks(int room) {
        PeerSlots slots = new PeerSlots(room, 7);
        List<Peer> peers = new ArrayList<>();

        for (int step = 0; step < 8_000; step++) {
            if (slots.isFull() || (!peers.isEmpty() && random.nextInt(3) == 0)) {
                Peer gone = peers.remove(random.nextInt(peers.size()));
                int slot = slots.find(gone.swarm(), gone.address());
                assertThat(read(slots, slot)).isEqualTo(gone);
                slots.remove(slot);
                assertThat(slots.find(gone.swarm(), gone.address())).isEqualTo(PeerSlots.NONE);
            }
            Peer peer = any(room);
            int slot = slots.add(peer.swarm(), peer.address(), random.nextInt(), peer.seconds());
            slots.describe(slot, new PeerId(peer.id()), peer.zone(), peer.isSeeder());
            slots.position(slot, room - 1);
            peers.add(peer);
        }

        for (Peer peer : peers) {
            assertThat(read(slots, slots.oldest())).isEqualTo(peer);
            assertThat(slots.position(slots.oldest())).isEqualTo(room - 1);
            slots.renew(slots.oldest(), 0);
        }
    }

    private Peer any(int room) {
        byte[] id = new byte[PeerId.SIZE];
        random.nextBytes(id);
        int port = random.nextInt(1 << 16);
        PackedAddress address = random.nextBoolean()
                ? new PackedAddress(0, PackedAddress.mapped(random.nextInt()), port)
                : new PackedAddress(random.nextLong(), random.nextLong(), port);
        return new Peer(
                random.nextInt(room),
                address,
                Bytes.wrap(id),
                Zone.atDepth(random.nextInt(3)),
                random.nextBoolean(),
                random.nextInt());
    }

    private static Peer read(PeerSlots slots, int slot) {
        return new Peer(
                slots.swarm(slot),
                slots.address(slot),
                slots.id(slot),
                slots.zone(slot),
                slots.isSeeder(slot),
                slots.lastSeenSeconds(slot));
    }
}
