package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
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

        assertThat(new DuesPeriods(club.requests, terms, false, Set.of()).gap())
                .contains(new DuesPlan.Gap(first, last, false));
    }

    /** The first run has stopped only the dues of Anna, in February. Those of Ben have run on until May. */
    @ParameterizedTest
    @CsvSource({"Anna, 10 2027-03-01 1;12 2027-04-01 9, 0", "Ben, 12 2027-06-01 7, 1"})
    void anInterruptedReplacementIsCompletedMonthsLater(String payer, String asks, int endings) throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'orders': [
                  {'payer': 'Anna', 'amount': 10, 'first': '2027-01-01', 'periods': 12, 'state': 'stopped', 'paid': 2},
                  {'payer': 'Ben', 'amount': 10, 'first': '2027-01-01', 'periods': 12, 'state': 'active', 'paid': 5}]}
                """);
        DuesPlan.Wish wish = new DuesPlan.Wish(
                Address.of(ExampleClub.CLUB),
                List.of(new Payload.Ask.Share(ExampleClub.key(payer), Amount.of(12))),
                Purpose.of(Purpose.Kind.DUES, ""),
                new Schedule(LocalDate.of(2027, 4, 1).toEpochDay(), 0, 1, 9),
                true,
                false);

        Plan<DuesPlan.Finding> plan = DuesPlan.continuing(club, wish, List.of(DuesPlan.ending(club.requests.get(0))));

        assertThat(plan.payloads(Payload.Ask.class))
                .map(ask -> ask.shares().get(0).amount().units() + " "
                        + ask.schedule().day(0) + " " + ask.schedule().periods())
                .containsExactly(asks.split(";", -1));
        assertThat(plan.payloads(Payload.Answer.class)).hasSize(endings);
        assertThat(plan.objections()).isEmpty();
    }
}
