package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.general.SybilsSwallow;

@Tag("processes")
final class SybilsSwallowStory {
    @Seeds(5)
    void transactionsArriveDespiteSybilsThatDropThem(long seed) {
        RunReport report = ScenarioAssert.passes(SybilsSwallow.arrivingLater(), seed, 12);

        assertThat(report.faults().get("message-swallowed")).isPositive();
        assertThat(report.figures().get("delivery")).isGreaterThanOrEqualTo(0.999);
    }

    @Seeds(2)
    void transactionsArriveAtPeersThatRestartAmongSybils(long seed) {
        RunReport report = ScenarioAssert.passes(SybilsSwallow.connectedFirst(), seed, 12);

        assertThat(report.faults().get("peer-killed")).isPositive();
        assertThat(report.figures().get("delivery")).isGreaterThanOrEqualTo(0.999);
    }

    @Seeds(20)
    @Tag("long")
    void transactionsArriveAtAHundredPeersDespiteSybils(long seed) {
        RunReport report = ScenarioAssert.passes(SybilsSwallow.arrivingLater(), seed, 100);

        assertThat(report.figures().get("p99Times")).isLessThanOrEqualTo(2);
    }
}
