package org.kindling.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PropagationBenchTest {
    @Test
    void aSlowMachineGetsLongerSlotsForTheSameBlocks() {
        PropagationBench.Load load = new PropagationBench.Load(8, 500, 2_000, 5, 300, Optional.empty());

        assertThat(PropagationBench.slotMillis(load, 1_000_000)).isEqualTo(1_000);
        assertThat(PropagationBench.slotMillis(load, 5_000)).isEqualTo(2_000);
    }
}
