package org.kindling.peer.lab.scenario;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.scenario.finality.ValidatorsApartForLong;

/** Stalls of finality in which blocks that are not final leave the memory. */
final class LongStallStory {
    @Seeds(2)
    void halvesWithDifferentFrozenBlocksAgreeAgain(long seed) {
        ScenarioAssert.passes(ValidatorsApartForLong.inHalves(), seed, 4);
    }

    @Seeds(2)
    @Tag("processes")
    void frozenBlocksGiveWayToALighterFinalBranch(long seed) {
        ScenarioAssert.passes(ValidatorsApartForLong.returningApart(), seed, 4);
    }
}
