package org.kindling.localnet.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;

/** Settings for networks on one machine: the more peers per free core, the longer the slots. */
final class MachineShareTest {
    @Test
    void slotLengthGrowsWithPeersPerCore() {
        assertThat(new MachineShare(4, 2).slotMillis(2_000)).isEqualTo(2_000);
        assertThat(new MachineShare(50, 2).slotMillis(1_000)).isEqualTo(1_000);
        assertThat(new MachineShare(150, 2).slotMillis(1_000)).isEqualTo(3_000);
        assertThat(new MachineShare(50, 0.5).slotMillis(1_000)).isEqualTo(4_000);
        assertThat(MachineShare.measure(1).freeCores()).isPositive();
    }

    @Test
    void onlyLargeNetworksHaveFewerLinksPerPeer() {
        assertThat(MachineShare.limits(16)).isEqualTo(Limits.standard());
        assertThat(MachineShare.limits(17).links().outboundSmallNetwork()).isEqualTo(8);
    }
}
