package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.HonestTracker;

@Tag("processes")
final class HonestTrackerStory {
    @Seeds(5)
    void noPeerSuspectsAnHonestTracker(long seed) {
        RunReport report = ScenarioAssert.passes(HonestTracker.forHalfAnHour(), seed, 12);

        assertThat(report.faults().get("peer-killed")).isGreaterThan(200);
    }

    @Test
    @Tag("long")
    void noPeerSuspectsAnHonestTrackerForADay() {
        RunReport report = ScenarioAssert.passes(HonestTracker.forADay(), 1, 100);

        assertThat(report.faults().get("peer-killed")).isGreaterThan(80_000);
    }
}
