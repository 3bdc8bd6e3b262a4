package org.kindling.localnet.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;

final class PeerMemoryTest {
    private static final Limits STANDARD = Limits.standard();

    @Test
    void aLargeHeapKeepsTheStandardLimits() {
        assertThat(PeerMemory.fit(STANDARD, 512L << 20)).isEqualTo(STANDARD);
        assertThat(PeerMemory.fit(STANDARD, Long.MAX_VALUE)).isEqualTo(STANDARD);
    }

    @Test
    void aSmallHeapLowersOnlyWhatOtherPeersDoNotRelyOn() {
        long heapBytes = 120L << 20;

        Limits small = PeerMemory.fit(STANDARD, heapBytes);

        assertThat(small.mempool().bytesMax() + small.chain().bodyBytesMax()).isLessThan(heapBytes / 3);
        assertThat(small.links()).isEqualTo(STANDARD.links());
        assertThat(small.mempool().perSenderMax()).isEqualTo(STANDARD.mempool().perSenderMax());
        assertThat(small.chain().heavySideHeadersMax())
                .isEqualTo(STANDARD.chain().heavySideHeadersMax());
    }
}
