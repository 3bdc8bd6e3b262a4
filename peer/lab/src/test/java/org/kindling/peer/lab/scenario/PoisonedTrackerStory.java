package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.PoisonedTracker;

@Tag("processes")
final class PoisonedTrackerStory {
    @Seeds(5)
    void inventedPeersDoNotHarmPeersThatKnowARealOne(long seed) {
        RunReport report = ScenarioAssert.passes(new PoisonedTracker(), seed, 12);

        assertThat(report.faults().get("tracker-lied")).isPositive();
        assertThat(report.figures().get("newcomersJoinedMaxSeconds")).isLessThanOrEqualTo(10);
    }

    @Seeds(50)
    @Tag("long")
    void inventedPeersDoNotHarmFiftyPeersThatKnowARealOne(long seed) {
        RunReport report = ScenarioAssert.passes(new PoisonedTracker(), seed, 50);

        assertThat(report.figures()).containsEntry("components", 1.0);
    }
}
