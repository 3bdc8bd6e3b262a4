package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.finality.MajorityAttack;
import org.kindling.peer.lab.scenario.finality.WorkWithFinality;
import org.kindling.peer.lab.scenario.finality.WorkWithoutVotes;

/** Proof-of-work networks whose validators vote. */
@Tag("processes")
final class MajorityAttackStory {
    @Seeds(5)
    void minedBlocksComeAtTheNominalRateAndBecomeFinal(long seed) {
        ScenarioAssert.passes(new WorkWithFinality(), seed, 5);
    }

    @Seeds(5)
    void twoThirdsOfTheHashRateReplaceNoFinalBlock(long seed) {
        RunReport report = ScenarioAssert.passes(MajorityAttack.ofTwoThirds(), seed, 5);

        assertThat(report.faults().get("secret-branch")).isPositive();
    }

    @Seeds(20)
    @Tag("long")
    void halfOfTheHashRateReplacesNoFinalBlock(long seed) {
        ScenarioAssert.passes(MajorityAttack.ofHalf(), seed, 10);
    }

    @Seeds(5)
    void minersWithoutVotesAdoptTheFinalBranch(long seed) {
        ScenarioAssert.passes(new WorkWithoutVotes(), seed, 12);
    }
}
