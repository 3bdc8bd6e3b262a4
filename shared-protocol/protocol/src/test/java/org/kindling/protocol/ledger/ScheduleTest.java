package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleTest {
    private static final LocalDate LAST_OF_JANUARY = LocalDate.of(2_024, 1, 31);

    @Test
    void theLastOfAMonthReturnsAfterAShorterOne() {
        Schedule monthly = Schedule.every(1, LAST_OF_JANUARY, LocalDate.of(2_024, 5, 30), ZoneOffset.UTC);

        assertThat(IntStream.range(0, monthly.periods()).mapToObj(monthly::day).map(LocalDate::toString))
                .containsExactly("2024-01-31", "2024-02-29", "2024-03-31", "2024-04-30");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Europe/Berlin", "Europe/Dublin", "Australia/Sydney", "America/St_Johns", "Pacific/Kiritimati"})
    void eachPeriodBeginsOnItsLocalDateInSummerAndInWinter(String name) {
        ZoneId zone = ZoneId.of(name);
        for (LocalDate first : List.of(LAST_OF_JANUARY, LocalDate.of(2_024, 7, 1))) {
            Schedule monthly = Schedule.every(1, first, first.plusYears(1), zone);

            assertThat(IntStream.range(0, monthly.periods()))
                    .allSatisfy(period -> assertThat(
                                    LocalDate.ofInstant(Instant.ofEpochMilli(monthly.beginMillis(period)), zone))
                            .isEqualTo(monthly.day(period)));
        }
    }

    @Test
    void aSinglePaymentIsOverdueAfterItsDay() {
        Schedule once = Schedule.once(LAST_OF_JANUARY, ZoneId.of("+01:00"));
        long midnight = Instant.parse("2024-01-31T23:00:00Z").toEpochMilli();

        assertThat(once.dueAt(midnight - 1)).isZero();
        assertThat(once.dueAt(midnight)).isOne();
        assertThat(Schedule.ONCE.dueAt(midnight)).isZero();
    }

    @Test
    void thePeriodsThatAreDueEqualANaiveCount() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 300; i++) {
            LocalDate first = LAST_OF_JANUARY.plusMonths(random.nextInt(48)).plusDays(random.nextInt(-3, 3));
            int months = List.of(1, 3, 12).get(random.nextInt(3));
            int zone = random.nextInt(-Schedule.ZONE_MINUTES_MAX, Schedule.ZONE_MINUTES_MAX + 1);
            Schedule schedule = new Schedule(first.toEpochDay(), zone, months, 1 + random.nextInt(30));

            YearMonth month = YearMonth.from(first);
            for (int begun = 0; begun <= schedule.periods(); begun++, month = month.plusMonths(months)) {
                long day = month.atDay(Math.min(first.getDayOfMonth(), month.lengthOfMonth()))
                        .toEpochDay();
                long begin = day * 86_400_000 - zone * 60_000L;
                assertThat(List.of(schedule.dueAt(begin - 1), schedule.dueAt(begin)))
                        .as("%s around %s", schedule, begin)
                        .containsExactly(begun, Math.min(begun + 1, schedule.periods()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-1, 0, 1, 1",
        "400000, 0, 1, 1",
        "1, 841, 1, 1",
        "1, 0, 2, 1",
        "1, 0, 0, 2",
        "1, 0, 1, 0",
        "1, 0, 1, 1201"
    })
    void whatIsNoScheduleIsRefused(long firstDay, int zone, int months, int periods) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Schedule(firstDay, zone, months, periods));
    }
}
