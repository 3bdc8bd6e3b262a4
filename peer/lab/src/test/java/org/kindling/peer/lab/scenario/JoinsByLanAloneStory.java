package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.JoinsByLanAlone;

final class JoinsByLanAloneStory {
    @Seeds(5)
    void multicastAloneMakesOneNetwork(long seed) {
        RunReport report = ScenarioAssert.passes(new JoinsByLanAlone(), seed, 50);

        assertThat(report.figures()).containsEntry("components", 1.0);
        assertThat(report.figures().get("joinedSecondsP95")).isLessThanOrEqualTo(10);
    }
}
