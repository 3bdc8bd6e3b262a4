package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.general.WithheldBlocks;

@Tag("processes")
final class WithheldBlocksStory {
    @Seeds(5)
    void aPeerFindsTheTipAlthoughItsNeighboursWithholdBlocks(long seed) {
        RunReport report = ScenarioAssert.passes(new WithheldBlocks(), seed, 24);

        assertThat(report.figures().get("tipFoundSeconds")).isLessThanOrEqualTo(60);
        assertThat(report.faults().get("block-withheld")).isPositive();
    }

    @Seeds(200)
    @Tag("long")
    void aPeerFindsTheTipAlthoughItsNeighboursWithholdBlocksInTwoHundredRuns(long seed) {
        RunReport report = ScenarioAssert.passes(new WithheldBlocks(), seed, 24);

        assertThat(report.figures().get("tipFoundSeconds")).isLessThanOrEqualTo(60);
    }
}
