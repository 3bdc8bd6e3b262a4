package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.general.BadWeek;

@Tag("processes")
final class BadWeekStory {
    @Seeds(5)
    void noAcknowledgedPaymentIsLost(long seed) {
        RunReport report = ScenarioAssert.passes(new BadWeek(), seed, 12);

        assertThat(report.figures()).containsEntry("components", 1.0);
    }

    @Seeds(100)
    @Tag("long")
    void noAcknowledgedPaymentIsLostInAHundredRuns(long seed) {
        RunReport report = ScenarioAssert.passes(new BadWeek(), seed, 20);

        assertThat(report.figures()).containsEntry("components", 1.0);
    }
}
