package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.general.OneLiarAmongForty;

final class OneLiarAmongFortyStory {
    @Seeds(5)
    void noPeerAcceptsForgeriesAndOnlyTheForgerLosesItsLinks(long seed) {
        expectNoForgeryAccepted(seed, 20);
    }

    @Seeds(50)
    @Tag("long")
    void noneOfFortyPeersAcceptsForgeries(long seed) {
        expectNoForgeryAccepted(seed, 40);
    }

    private static void expectNoForgeryAccepted(long seed, int peers) {
        RunReport report = ScenarioAssert.passes(new OneLiarAmongForty(), seed, peers);

        assertThat(report.faults()).containsKeys("lie-transaction", "lie-state", "lie-work", "lie-record");
        assertThat(report.figures().get("penalisedBy")).isPositive();
        assertThat(report.figures()).containsEntry("linksToLiar", 0.0).containsEntry("components", 1.0);
    }
}
