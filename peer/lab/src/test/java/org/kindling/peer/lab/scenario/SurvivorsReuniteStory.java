package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.SurvivorsReunite;

final class SurvivorsReuniteStory {
    @Seeds(5)
    void survivorsOfRandomCrashesReconnect(long seed) {
        RunReport report = ScenarioAssert.passes(SurvivorsReunite.afterRandomCrashes(), seed, 50);

        assertThat(report.faults()).containsEntry("peer-killed", 40L);
        assertThat(report.figures().get("recoverySeconds")).isLessThanOrEqualTo(20);
    }

    @Seeds(5)
    @Tag("processes")
    void theLeastConnectedSurvivorsReconnect(long seed) {
        RunReport report = ScenarioAssert.passes(SurvivorsReunite.afterCrashOfMostConnected(), seed, 50);

        assertThat(report.faults()).containsEntry("peer-killed", 40L);
        assertThat(report.figures().get("recoverySeconds")).isLessThanOrEqualTo(30);
    }

    @Seeds(50)
    @Tag("long")
    void theLeastConnectedFortyOfTwoHundredReconnect(long seed) {
        RunReport report = ScenarioAssert.passes(SurvivorsReunite.afterCrashOfMostConnected(), seed, 200);

        assertThat(report.faults()).containsEntry("peer-killed", 160L);
    }

    @Test
    @Tag("long")
    void theLeastConnectedTwoHundredOfAThousandReconnect() {
        RunReport report = ScenarioAssert.passes(SurvivorsReunite.afterCrashOfMostConnected(), 1, 1_000);

        assertThat(report.faults()).containsEntry("peer-killed", 800L);
    }
}
