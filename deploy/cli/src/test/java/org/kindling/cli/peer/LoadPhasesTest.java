package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.cli.peer.LoadPhases.Phase;

final class LoadPhasesTest {
    private static final long SMALL_HEAP = 18L << 20;

    private final LoadPhases phases = new LoadPhases();

    @Test
    void aPeerWithEmptyBlocksBecomesIdleOnce() {
        assertThat(run(LoadPhases.QUIET_SECONDS_AT_START - 1, 0, SMALL_HEAP)).isEmpty();
        assertThat(run(3_600, 0, SMALL_HEAP)).containsExactly(Phase.IDLE);
    }

    @Test
    void aPeerStaysBusyBetweenLargeBlocksAndIsIdleAfterThem() {
        assertThat(run(5, 2_000, SMALL_HEAP)).containsExactly(Phase.BUSY);
        assertThat(run(LoadPhases.QUIET_SECONDS - 1, 0, SMALL_HEAP)).isEmpty();
        assertThat(run(1, 2_000, SMALL_HEAP)).isEmpty();
        assertThat(run(LoadPhases.QUIET_SECONDS, 0, SMALL_HEAP)).containsExactly(Phase.IDLE);
        assertThat(run(1, 2_000, SMALL_HEAP)).containsExactly(Phase.BUSY);
    }

    @Test
    void aLargeHeapMeansLoadOnlyWhileItGrows() {
        assertThat(run(3_600, 0, 2 * LoadPhases.BUSY_HEAP_BYTES)).containsExactly(Phase.BUSY, Phase.IDLE);
    }

    /** The phases that begin, with one block a second. */
    private List<Phase> run(int seconds, int transactions, long heapBytes) {
        List<Phase> begun = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            phases.applied(transactions);
            phases.endSecond(heapBytes).ifPresent(begun::add);
        }
        return begun;
    }
}
