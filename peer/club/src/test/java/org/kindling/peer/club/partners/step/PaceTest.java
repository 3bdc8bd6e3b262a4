package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PaceTest {
    private static final long NOW = 1_000_000;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # open partnerships, events at once, wait
             1,   7,     0
             1,   8,  4000
             1, 500,  4000
             0,   8,  4000
             3,   7,     0
             3,   8, 12000
            16,   8, 60000
            """)
    void afterABurstOfEightThePartnershipsShareThePace(int partnerships, int events, long waitMillis) {
        Pace pace = new Pace();
        pace.share(partnerships);

        pace.count(1, NOW);
        pace.count(events - 1, NOW);

        assertThat(pace.allows(NOW)).isEqualTo(waitMillis == 0);
        assertThat(pace.allows(NOW + waitMillis - 1)).isFalse();
        assertThat(pace.allows(NOW + waitMillis)).isTrue();
        assertThat(pace.allows(NOW - 60_001)).as("after the clock was set back").isTrue();
    }
}
