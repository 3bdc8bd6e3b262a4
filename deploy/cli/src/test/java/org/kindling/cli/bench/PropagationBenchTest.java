package org.kindling.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PropagationBenchTest {
    @Test
    void aSlowMachineGetsLongerSlotsForTheSameBlocks() {
        PropagationBench.Load load = new PropagationBench.Load(8, 500, 2_000, 5);

        assertThat(PropagationBench.slotMillis(load, 1_000_000)).isEqualTo(2_000);
        assertThat(PropagationBench.slotMillis(load, 16_000)).isEqualTo(8_000);
    }
}
