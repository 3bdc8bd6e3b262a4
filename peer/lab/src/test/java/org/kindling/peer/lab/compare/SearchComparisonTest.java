package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.compare.SearchComparison.Result;

final class SearchComparisonTest {
    @Test
    void anIndexIsCheapAndEndsWithItsServer() {
        List<Result> phases = SearchComparison.runOnce(Design.CLIENT_SERVER, 200, 1);

        assertThat(phases.get(0).rare().messages()).isEqualTo(2);
        assertThat(phases).extracting(phase -> phase.common().hitPercent()).containsExactly(100.0, 0.0, 0.0, 0.0);
    }

    @Test
    void aFloodAmongFullyLinkedPeersIsCountedExactly() {
        FloodSearch five = new FloodSearch(5, new SplittableRandom(1));

        assertThat(five.search(
                        List.of(new SearchNetwork.Query(1, 2), new SearchNetwork.Query(1, SearchNetwork.COMMON))))
                .extracting(SearchNetwork.Outcome::messages)
                .containsExactly(4 + 4 * 3 + 1, 4 + 4 * 3 + 2);
        assertThat(five.idle(1)).isEqualTo(5 * 4);
    }

    @Test
    void aThinnedFloodMissesRareItemsUntilItsLinksAreReplaced() {
        List<Result> phases = SearchComparison.runOnce(Design.PURE, 500, 1);

        assertThat(phases.get(1).rare().hitPercent()).isEqualTo(100);
        assertThat(phases.get(2).rare().hitPercent()).isLessThan(80);
        assertThat(phases.get(2).common().hitPercent()).isGreaterThan(90);
        assertThat(phases.get(3).rare().hitPercent()).isGreaterThan(90);
    }

    @Test
    void aHashTableNeedsFewMessagesAndNoServerAndHealsAfterALoss() {
        List<Result> phases = SearchComparison.runOnce(Design.STRUCTURED, 100, 1);

        assertThat(phases.get(0).rare().messages()).isBetween(16.0, 40.0);
        assertThat(phases.get(0).upkeep().orElseThrow()).isPositive();
        assertThat(phases.get(1).rare().hitPercent()).isEqualTo(100);
        assertThat(phases.get(2).rare().hitPercent()).isLessThan(100);
        assertThat(phases.get(3).rare().hitPercent()).isEqualTo(100);
    }

    @Test
    void theSameSeedGivesTheSameResult() {
        assertThat(SearchComparison.runOnce(Design.STRUCTURED, 20, 2))
                .isEqualTo(SearchComparison.runOnce(Design.STRUCTURED, 20, 2));
    }
}
