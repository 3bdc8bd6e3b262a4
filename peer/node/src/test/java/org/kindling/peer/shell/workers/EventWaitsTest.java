package org.kindling.peer.shell.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Recent waits count, older ones do not. */
final class EventWaitsTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long MILLI = Duration.ofMillis(1).toNanos();

    private final EventWaits waits = new EventWaits(1_000);
    private long now = System.nanoTime();

    @Test
    void aFewLongWaitsDoNotCountButOneInTenDoes() {
        waited(97, 2);
        waited(3, 900);
        assertThat(waits.lateMillis(now)).isBetween(2L, 3L);

        waited(10, 900);
        assertThat(waits.lateMillis(now)).isBetween(900L, 1_100L);
    }

    @Test
    void oldWaitsAreForgotten() {
        waited(100, 900);
        now += 20 * SECOND;

        assertThat(waits.lateMillis(now)).isZero();
        waited(10, 5);
        assertThat(waits.lateMillis(now)).isBetween(5L, 6L);
    }

    private void waited(int events, long millis) {
        for (int i = 0; i < events; i++) {
            waits.add(now, now - millis * MILLI);
        }
    }
}
