package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Slot;

final class VoteTargetTest {
    private static Optional<Slot> target(long now, long source, long lastFinal, long signed) {
        return VoteTarget.at(
                Slot.of(now), new VoteTarget.Position(Slot.of(source), Slot.of(lastFinal), Slot.of(signed), 1));
    }

    @Test
    void whileCheckpointsBecomeFinalTheTargetIsTheCurrentOne() {
        assertThat(target(101, 100, 99, 100)).contains(Slot.of(101));
        assertThat(target(101, 98, 97, 100)).contains(Slot.of(101));
    }

    /**
     * Votes for a slot are in blocks only two slots later: validators vote for 102, then from 102 for 103, which makes
     * 102 final.
     */
    @Test
    void votesDelayedByTwoSlotsStillLinkConsecutiveCheckpoints() {
        assertThat(target(102, 90, 89, 100)).contains(Slot.of(102));
        assertThat(target(103, 90, 89, 102)).isEmpty();
        assertThat(target(104, 102, 89, 102)).contains(Slot.of(103));
    }

    @Test
    void afterALongOutageTheTargetIsTheCurrentCheckpoint() {
        assertThat(target(10_000, 5, 4, 5)).contains(Slot.of(10_000));
        assertThat(target(10_001, 10_000, 4, 10_000)).contains(Slot.of(10_001));
    }

    /** Every second slot has a checkpoint. The source and the latest own vote are in the same slot. */
    @ParameterizedTest
    @CsvSource({
        "66, 62, 58, 66", // final four checkpoints ago
        "66, 62, 56, 64",
        "66, 58, 56, 60", // the source is four checkpoints old
        "66, 56, 56, ",
        "68, 56, 56, 68",
        "64, 60, 40, 64" // number 32
    })
    void inAStallTheTargetFollowsTheSourceWhileThatIsRecent(long now, long source, long lastFinal, Long target) {
        VoteTarget.Position position = new VoteTarget.Position(Slot.of(source), Slot.of(lastFinal), Slot.of(source), 2);

        assertThat(VoteTarget.at(Slot.of(now), position))
                .isEqualTo(Optional.ofNullable(target).map(Slot::of));
    }
}
