package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.general.TwoHalvesMeetAgain;

final class TwoHalvesMeetAgainStory {
    @Seeds(5)
    void twoHalvesBecomeOneChainAndLoseNoTransaction(long seed) {
        RunReport report = ScenarioAssert.passes(new TwoHalvesMeetAgain(), seed, 20);

        assertThat(report.faults().get("partition")).isPositive();
        assertThat(report.faults().get("message-stalled")).isPositive();
        assertThat(report.figures().get("transactionsReturned")).isPositive();
    }
}
