package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.EightyPercentGone;

@Tag("processes")
final class EightyPercentGoneStory {
    @Seeds(5)
    void theRemainingFifthReconnectsAndRegainsTheBlockRate(long seed) {
        RunReport report = ScenarioAssert.passes(new EightyPercentGone(), seed, 30);

        assertThat(report.faults()).containsEntry("peer-killed", 24L);
        assertThat(report.figures().get("recoverySeconds")).isLessThanOrEqualTo(20);
        assertThat(report.figures().get("rateAfter")).isBetween(0.5, 1.5);
    }

    @Seeds(100)
    @Tag("long")
    void theRemainingFortyOfTwoHundredReconnectAndRegainTheBlockRate(long seed) {
        RunReport report = ScenarioAssert.passes(new EightyPercentGone(), seed, 200);

        assertThat(report.faults()).containsEntry("peer-killed", 160L);
    }
}
