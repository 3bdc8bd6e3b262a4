package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Accountable safety (Buterin and Griffith 2017, Theorem 1), tested against {@link FinalityAdversary}. */
final class FinalitySafetyTest {
    private static final int SEEDS = Boolean.getBoolean("kindling.seeds.all") ? 60 : 15;
    private static final int SLOTS = 40;

    @ParameterizedTest
    @CsvSource({"4, 1", "7, 2", "10, 3"})
    void withLessThanAThirdGuiltyFinalCheckpointsNeverConflict(int count, int guilty) {
        int finals = 0;
        int equivocators = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            FinalityAdversary voters = new FinalityAdversary(count, guilty, seed);
            voters.play(SLOTS);

            assertThat(voters.isContradicted()).as("seed %s", seed).isFalse();
            assertThat(voters.guilty()).as("seed %s", seed).isSubsetOf(VoteFixture.keys(guilty));
            finals += voters.finals().size() > 1 ? 1 : 0;
            equivocators += voters.guilty().size();
        }

        assertThat(finals).as("runs in which something became final").isPositive();
        assertThat(equivocators).as("detected double votes").isPositive();
    }

    @ParameterizedTest
    @CsvSource({"4, 2", "7, 3", "10, 4"})
    void conflictingFinalCheckpointsProveAThirdGuilty(int count, int guilty) {
        int contradictions = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            FinalityAdversary voters = new FinalityAdversary(count, guilty, seed);
            voters.play(SLOTS);

            if (voters.isContradicted()) {
                contradictions++;
                assertThat(3 * voters.guilty().size()).as("seed %s", seed).isGreaterThanOrEqualTo(count);
            }
            assertThat(voters.guilty()).as("seed %s", seed).isSubsetOf(VoteFixture.keys(guilty));
        }

        assertThat(contradictions).as("runs with conflicting final checkpoints").isPositive();
    }
}
