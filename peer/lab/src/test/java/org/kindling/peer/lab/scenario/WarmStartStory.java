package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.WarmStart;

@Tag("processes")
final class WarmStartStory {
    @Seeds(5)
    void restartedPeersReconnectWithoutATracker(long seed) {
        RunReport report = ScenarioAssert.passes(new WarmStart(), seed, 14);

        assertThat(report.faults()).containsEntry("peer-killed", 14L);
        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(5);
    }

    @Seeds(50)
    @Tag("long")
    void restartedPeersAmongFiftyReconnectWithoutATracker(long seed) {
        RunReport report = ScenarioAssert.passes(new WarmStart(), seed, 50);

        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(5);
    }
}
