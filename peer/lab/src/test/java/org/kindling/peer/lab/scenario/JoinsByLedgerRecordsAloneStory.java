package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.JoinsByLedgerRecordsAlone;

@Tag("processes")
final class JoinsByLedgerRecordsAloneStory {
    @Seeds(5)
    void recordsInTheLedgerLeadBackToTheNetwork(long seed) {
        RunReport report = ScenarioAssert.passes(new JoinsByLedgerRecordsAlone(), seed, 20);

        assertThat(report.figures().get("joinedSeconds")).isLessThanOrEqualTo(10);
        assertThat(report.figures()).containsEntry("joinedByLedgerAlone", 5.0);
    }

    @Seeds(200)
    @Tag("long")
    void recordsInTheLedgerLeadBackToTheNetworkInTwoHundredRuns(long seed) {
        RunReport report = ScenarioAssert.passes(new JoinsByLedgerRecordsAlone(), seed, 20);

        assertThat(report.figures().get("joinedSeconds")).isLessThanOrEqualTo(10);
    }
}
