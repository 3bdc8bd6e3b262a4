package org.kindling.protocol.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WaitTest {
    private final List<Long> pausesMillis = new ArrayList<>();

    /** Starts just before the overflow of its counter. */
    private final Wait.Time time = new Wait.Time() {
        @Override
        public long nanos() {
            return Long.MAX_VALUE
                    + pausesMillis.stream()
                            .mapToLong(millis -> millis * 1_000_000)
                            .sum();
        }

        @Override
        public void pass(Duration duration) {
            pausesMillis.add(duration.toMillis());
        }
    };

    private final Wait wait = new Wait(time, Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMillis(350));

    @Test
    void pausesDoubleUpToTheLongestUntilTheTimeIsOver() throws Exception {
        assertThat(wait.until(() -> false)).isFalse();

        assertThat(wait.again()).isFalse();
        assertThat(pausesMillis).containsExactly(100L, 200L, 350L, 350L);
    }

    @Test
    void whatHappensDuringTheLastPauseCounts() throws Exception {
        assertThat(wait.until(wait::isOver)).isTrue();
    }

    @Test
    void progressRenewsTheTimeAndThePauses() throws Exception {
        wait.until(() -> false);

        wait.renew();

        assertThat(wait.again()).isTrue();
        assertThat(pausesMillis).endsWith(350L, 100L);
    }

    @Test
    void anInterruptionEndsTheWaitAndStays() {
        Wait endless = Wait.endless(Duration.ofHours(1), Duration.ofHours(1));

        Thread.currentThread().interrupt();

        assertThat(endless.again()).isFalse();
        assertThatThrownBy(() -> endless.until(() -> false)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
