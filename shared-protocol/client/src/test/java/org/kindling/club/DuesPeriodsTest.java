package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Schedule;

final class DuesPeriodsTest {
    @ParameterizedTest
    @CsvSource({"1970-01-01, 1970-01-10", "2028-02-15, 2028-02-29"})
    void theDaysBeforePaidDuesAreAGapOnAnyDate(LocalDate first, LocalDate last) throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'orders': [{'payer': 'Ben', 'amount': 5, 'first': '%s', 'periods': 1, 'state': 'paid', 'paid': 1}]}
                """.replace("%s", last.plusDays(1).toString()));
        DuesPeriods.Terms terms = new DuesPeriods.Terms(
                Amount.of(5), Purpose.of(Purpose.Kind.DUES, ""), new Schedule(first.toEpochDay(), 0, 1, 1));

        assertThat(new DuesPeriods(club.requests, terms, false).gap()).contains(new DuesPlan.Gap(first, last, false));
    }
}
