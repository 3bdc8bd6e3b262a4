package org.kindling.peer.shell.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetryAfterTest {
    static final Instant SENT = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7200",
                " 07200 ",
                "Fri, 01 Jan 2027 02:00:00 GMT",
                "Friday, 01-Jan-27 02:00:00 GMT",
                "Fri Jan  1 02:00:00 2027"
            })
    void allFormsAreRead(String value) {
        assertThat(RetryAfter.of(value, SENT)).hasHours(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-5", "soon", "1e9", "Thu, 31 Dec 2026 02:00:00 GMT"})
    void aMalformedOrPastValueDemandsNothing(String value) {
        assertThat(RetryAfter.of(value, SENT)).isZero();
    }

    @Test
    void bothFormsAgreeAndNoValueExceedsAWeek() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            int seconds = random.nextInt(1_000_000);
            StringBuilder date = new StringBuilder(DateTimeFormatter.RFC_1123_DATE_TIME.format(
                    SENT.plusSeconds(seconds).atZone(ZoneOffset.UTC)));

            assertThat(RetryAfter.of(date.toString(), SENT))
                    .isEqualTo(RetryAfter.of(Integer.toString(seconds), SENT))
                    .hasSeconds(Math.min(seconds, 604_800));
            date.setCharAt(random.nextInt(date.length()), (char) random.nextInt(128));
            assertThat(RetryAfter.of(date.toString(), SENT)).isBetween(Duration.ZERO, RetryAfter.MAX);
        }
        assertThat(RetryAfter.of("9".repeat(400), SENT)).hasDays(7);
    }
}
