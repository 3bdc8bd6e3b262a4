package org.kindling.peer.lab.scenario;

import org.junit.jupiter.api.Tag;
import org.kindling.peer.lab.scenario.discovery.LaptopsMove;

@Tag("processes")
final class LaptopsMoveStory {
    @Seeds(5)
    void laptopsAreLinkedAgainSoonAfterTheirAddressHasChanged(long seed) {
        ScenarioAssert.passes(new LaptopsMove(), seed, 12);
    }
}
