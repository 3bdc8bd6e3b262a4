package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.CrowdedTracker;

@Tag("processes")
final class CrowdedTrackerStory {
    @Seeds(5)
    void waitingPeersGetTheirLinksAsSoonAsListedOnes(long seed) {
        RunReport report = ScenarioAssert.passes(new CrowdedTracker(), seed, 20);

        assertThat(report.figures()).containsEntry("listed", 10.0);
        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(3);
    }
}
