package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.JoinsByBittorrentTrackerAlone;

@Tag("processes")
final class JoinsByBittorrentTrackerAloneStory {
    @Seeds(5)
    void bareAddressesMakeOneNetworkThatContinuesWithoutTheTracker(long seed) {
        RunReport report = ScenarioAssert.passes(new JoinsByBittorrentTrackerAlone(), seed, 12);

        assertThat(report.figures())
                .containsEntry("components", 1.0)
                .containsEntry("trackerCallsNeeded", 0.0)
                .containsEntry("standIns", 0.0)
                .containsEntry("newcomersAtTip", 3.0);
        assertThat(report.figures().get("linksP95Seconds")).isLessThanOrEqualTo(10);
    }
}
