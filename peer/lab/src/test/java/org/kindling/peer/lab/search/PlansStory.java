package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Voting;

/** The operator carries out each plan, and reaches its end. */
final class PlansStory {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            set-dues        | dues-collected-once
            forgive         | debt-written-off
            see-off fork    | debt-written-off
            pass-on pass-on | treasurer-resigned
            import          | row-booked-once
            """)
    void aRepeatedWishHasItsEffectOnce(String events, String occurred) {
        HistoryReport report = ClubSearch.run(SmallClubsStory.history(1, Voting.Stall.WAIT, 1, events));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).as(String.join("\n", report.log())).containsKey(occurred);
    }
}
