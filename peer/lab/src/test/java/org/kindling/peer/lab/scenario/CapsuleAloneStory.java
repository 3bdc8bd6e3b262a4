package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.CapsuleAlone;

@Tag("processes")
final class CapsuleAloneStory {
    @Seeds(5)
    void peersJoinWithACapsuleAlone(long seed) {
        RunReport report = ScenarioAssert.passes(new CapsuleAlone(), seed, 20);

        assertThat(report.faults().get("tracker-silent")).isPositive();
        assertThat(report.figures().get("foundersJoinedMaxSeconds")).isLessThanOrEqualTo(10);
        assertThat(report.figures().get("newcomersJoinedMaxSeconds")).isLessThanOrEqualTo(10);
    }

    @Seeds(200)
    @Tag("long")
    void fiftyPeersJoinWithACapsuleAlone(long seed) {
        RunReport report = ScenarioAssert.passes(new CapsuleAlone(), seed, 50);

        assertThat(report.figures()).containsEntry("components", 1.0);
    }
}
