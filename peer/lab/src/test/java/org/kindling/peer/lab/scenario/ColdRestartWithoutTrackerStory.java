package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.discovery.ColdRestartWithoutTracker;

final class ColdRestartWithoutTrackerStory {
    @Seeds(5)
    void aNetworkRecoversFromItsDisksAlone(long seed) {
        RunReport report = ScenarioAssert.passes(new ColdRestartWithoutTracker(), seed, 20);

        assertThat(report.faults()).containsEntry("peer-killed", 20L);
        assertThat(report.faults().get("disk-tail-lost")).isPositive();
        assertThat(report.figures().get("blocksOnDisk")).isGreaterThanOrEqualTo(10);
        assertThat(report.figures().get("recoverySeconds")).isLessThanOrEqualTo(30);
    }

    /** Regression, seed 4 with forty peers: a peer announced a transaction to a new neighbour before it was on disk. */
    @Test
    @Tag("processes")
    void aNewLinkDuringASubmissionRevealsNothingUnsynced() {
        RunReport report = ScenarioAssert.passes(new ColdRestartWithoutTracker(), 4, 40);

        assertThat(report.faults()).containsEntry("peer-killed", 40L);
    }
}
