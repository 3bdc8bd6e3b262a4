package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Voting;

/** The operator pays rent, and the peers of the holders settle it. */
final class RentStory {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            rent power-cut rent              | rent-settled
            rent:1                           | rent-settled
            rent restore:1 rent              | rent-settled
            rent off heal rent off heal rent | rent-used-up
            """)
    void eachDayIsPaidOnceAndTheHolderGetsIt(String events, String occurred) {
        HistoryReport report = ClubSearch.run(SmallClubsStory.history(1, Voting.Stall.WAIT, 1, events));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).as(String.join("\n", report.log())).containsKeys("rent-sent-again", occurred);
    }
}
