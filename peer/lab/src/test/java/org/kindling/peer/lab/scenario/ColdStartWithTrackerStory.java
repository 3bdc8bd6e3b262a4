package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.ColdStartWithTracker;

@Tag("processes")
final class ColdStartWithTrackerStory {
    @Seeds(5)
    void allPeersGetEightLinksWithinSecondsFromATrackerAlone(long seed) {
        RunReport report = ScenarioAssert.passes(new ColdStartWithTracker(), seed, 30);

        assertThat(report.figures()).containsEntry("withFewLinks", 0.0);
        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(3);
    }

    @Seeds(5)
    void fiftyPeersThatStartTogetherNeedFewHandshakesForEachLink(long seed) {
        RunReport report = ScenarioAssert.passes(new ColdStartWithTracker(), seed, 50);

        assertThat(report.figures().get("handshakesPerLink")).isLessThanOrEqualTo(1.3);
    }

    @Seeds(200)
    @Tag("long")
    void fiftyPeersGetEightLinksWithinSecondsFromATrackerAlone(long seed) {
        RunReport report = ScenarioAssert.passes(new ColdStartWithTracker(), seed, 50);

        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(3);
    }
}
