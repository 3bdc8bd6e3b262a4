package org.kindling.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FailedTokenAttemptsTest {
    private static final long FORTY_MINUTES_MILLIS = 40 * 60 * 1_000;

    private final FailedTokenAttempts attempts = new FailedTokenAttempts();

    private long attempt(long nowMillis) {
        long delay = attempts.add(nowMillis);
        attempts.answered();
        return delay;
    }

    @Test
    void theDelayDoublesUpToTheMaximum() {
        long[] delays = new long[8];

        long now = 0;
        for (int i = 0; i < delays.length; i++) {
            delays[i] = attempt(now);
            now += delays[i];
        }

        assertThat(delays).containsExactly(250, 500, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000);
    }

    @Test
    void concurrentAttemptsAreAnsweredOneAfterAnother() {
        long[] delays = LongStream.range(0, 4).map(each -> attempt(1_000)).toArray();

        assertThat(delays).containsExactly(250, 750, 1_750, 3_750);
    }

    @Test
    void tenThousandAttemptsTakeFortyMinutesDespiteResets() {
        long now = 0;

        for (int i = 0; i < 10_000; i++) {
            now += attempt(now);
            attempts.reset();
        }

        assertThat(now).isGreaterThanOrEqualTo(FORTY_MINUTES_MILLIS);
    }

    @Test
    void theNumberOfDelayedRepliesIsLimited() {
        long longest = 0;
        for (int i = 0; i < 100; i++) {
            attempt(0);
        }
        long free = attempt(0);

        while (!attempts.isFull()) {
            longest = attempts.add(free);
        }

        assertThat(longest)
                .isEqualTo(FailedTokenAttempts.WAITING_MAX * FailedTokenAttempts.DELAY_MILLIS_MAX)
                .isLessThan(ConnectionLimiter.Limits.standard().idleMillis());
        attempts.answered();
        assertThat(attempts.isFull()).isFalse();
    }

    @Test
    void acceptsNegativeClockValues() {
        assertThat(attempt(-5_000)).isEqualTo(250);
        assertThat(attempt(-4_750)).isEqualTo(500);
    }
}
