package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.TrackerNeverThere;

final class TrackerNeverThereStory {
    @Seeds(5)
    @Tag("processes")
    void aMissingTrackerMakesNoDifference(long seed) {
        RunReport report = ScenarioAssert.passes(new TrackerNeverThere(), seed, 10);

        assertThat(report.faults().get("tracker-silent")).isPositive();
        assertThat(report.figures()).containsEntry("callsAMinute", 1.0).containsEntry("trackerCallsNeeded", 0.0);
        assertThat(report.figures().get("warningsInTenMinutes")).isLessThanOrEqualTo(1);
    }

    @Seeds(20)
    @Tag("long")
    void aMissingTrackerMakesNoDifferenceToFiftyPeers(long seed) {
        RunReport report = ScenarioAssert.passes(new TrackerNeverThere(), seed, 50);

        assertThat(report.figures()).containsEntry("callsAMinute", 1.0);
    }
}
