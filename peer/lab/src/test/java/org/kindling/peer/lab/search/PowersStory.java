package org.kindling.peer.lab.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Voting;

/** Who may still take what, in the sequences in which version 3 of the rules leaves people without their money. */
final class PowersStory {

    /** The last column names what must have occurred. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            copy-key promote                        | former-key-tried
            signers:1 copy-key change-key           | former-signer-tried
            change-key expel                        | removed-account-tried
            pass-on:1 change-key pass-on:2          | treasury-passed-on
            overreach:1                             | lone-key-tried
            stop-in-outage                          | stop-in-outage
            ahead advice stop-in-outage             | stop-in-outage
            hold-up                                 | transaction-failed
            reverse signers reverse fork            | reversal-tried
            close-account signers close-account     | closing-tried
            keep-account:1 signers keep-account fork | kept-account-tried
            partner bank-transfer end bank-transfer | bank-transfer-tried
            spend dues snapshot                     | restart-after-snapshot
            privacy spend snapshot partner fork     | masked-proof
            privacy upgrade-from-3 child vanish privacy | masked-proof
            promote copy-key upgrade-from-3 deposit | former-key-tried
            change-key upgrade-from-2 reverse       | reversal-tried
            """)
    void aSequenceKeepsAllProperties(String events, String occurred) {
        HistoryReport report = ClubSearch.run(SmallClubsStory.history(1, Voting.Stall.WAIT, 1, events));

        assertThat(report.broken()).isEmpty();
        assertThat(report.counts()).as(String.join("\n", report.log())).containsKey(occurred);
    }

    @Test
    @Tag("processes")
    void allPairsOfEventsKeepAllProperties() {
        SmallClubsStory.expectNoFinding(all(2));
    }

    @Test
    @Tag("long")
    void allSequencesOfThreeKeepAllProperties() {
        SmallClubsStory.expectNoFinding(all(3));
    }

    private static Stream<ClubHistory> all(int length) {
        return ClubSearch.all(ClubEvent.ofKeys(), length, 1, List.of(Voting.Stall.values()), 1);
    }
}
