package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.NodeId;

class DiscouragedPeersTest {
    private static NodeId node(int number) {
        byte[] bytes = new byte[NodeId.SIZE];
        bytes[0] = (byte) (number >> 16);
        bytes[1] = (byte) (number >> 8);
        bytes[2] = (byte) number;
        return new NodeId(Bytes.wrap(bytes));
    }

    @Test
    void theListIsBoundedAndDropsTheOldestFirst() {
        DiscouragedPeers discouragedPeers = new DiscouragedPeers(1_000, 3_600_000);

        for (int i = 0; i < 100_000; i++) {
            discouragedPeers.add(node(i), i);
        }

        assertThat(discouragedPeers.size()).isEqualTo(1_000);
        assertThat(discouragedPeers.contains(node(98_999), 100_000)).isFalse();
        assertThat(discouragedPeers.contains(node(99_000), 100_000)).isTrue();
    }

    @Test
    void aRepeatedOffenceRestartsThePeriod() {
        DiscouragedPeers discouragedPeers = new DiscouragedPeers(10, 100);
        discouragedPeers.add(node(1), 0);

        discouragedPeers.add(node(1), 90);

        assertThat(discouragedPeers.contains(node(1), 189)).isTrue();
        assertThat(discouragedPeers.contains(node(1), 190)).isFalse();
    }
}
