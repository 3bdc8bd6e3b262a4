package org.kindling.peer.core.consensus.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.core.consensus.finality.VoteFixture.checkpoint;
import static org.kindling.peer.core.consensus.finality.VoteFixture.vote;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.core.consensus.finality.SigningGuard.Origin;
import org.kindling.peer.core.consensus.finality.SigningGuard.Silence;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

final class SigningGuardTest {
    private static Vote.Content from(long source, long target) {
        return from(source, target, 1);
    }

    private static Vote.Content from(long source, long target, int block) {
        return vote(0, checkpoint(source, 0), checkpoint(target, block)).content();
    }

    private static SigningGuard awake(long source, long target) {
        return awake(new LastSigned(Slot.of(source), Slot.of(target), false));
    }

    private static SigningGuard awake(LastSigned signed) {
        return new SigningGuard(VoteFixture.key(0), signed, Slot.of(0), Slot.of(0), 1);
    }

    @Test
    void theGuardListensForTwoIntervalsAndNeverSignsForTheirSlots() {
        SigningGuard guard = new SigningGuard(VoteFixture.key(0), LastSigned.NOTHING, Slot.of(100), Slot.of(100), 4);

        assertThat(guard.silence(from(90, 104))).contains(Silence.LISTENING);
        assertThat(guard.silence(from(90, 108))).isEmpty();
    }

    @Test
    void targetsRiseAndSourcesNeverFall() {
        SigningGuard guard = awake(5, 9);

        assertThat(guard.silence(from(5, 9))).contains(Silence.SIGNED_LATER);
        assertThat(guard.silence(from(5, 8))).contains(Silence.SIGNED_LATER);
        assertThat(guard.silence(from(4, 10))).contains(Silence.SIGNED_LATER);
        assertThat(guard.silence(from(5, 10))).isEmpty();
        guard.signs(from(5, 10));
        assertThat(guard.silence(from(5, 10, 2))).contains(Silence.SIGNED_LATER);
        assertThat(guard.signed()).isEqualTo(new LastSigned(Slot.of(5), Slot.of(10), false));
    }

    @Test
    void anUnknownNewerVoteOfTheOwnKeyStopsSigningEvenAfterRestarts() {
        SigningGuard guard = awake(5, 9);

        assertThat(guard.onOwnVote(vote(0, checkpoint(5, 0), checkpoint(9, 1)))).isEqualTo(Origin.KNOWN);
        assertThat(guard.silence(from(9, 10))).isEmpty();
        assertThat(guard.onOwnVote(vote(0, checkpoint(12, 0), checkpoint(20, 1))))
                .isEqualTo(Origin.DOPPELGANGER);

        assertThat(guard.silence(from(12, 30))).contains(Silence.DOPPELGANGER);
        assertThat(guard.signed()).isEqualTo(new LastSigned(Slot.of(12), Slot.of(20), true));
        assertThat(awake(guard.signed()).silence(from(12, 30))).contains(Silence.DOPPELGANGER);
    }

    @Test
    void aVoteOfACopiedKeyIsToldApartFromAnEchoOfAnOwnVote() {
        SigningGuard guard = awake(5, 9);
        guard.signs(from(9, 10));

        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(10, 1))))
                .isEqualTo(Origin.KNOWN);
        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(10, 2))))
                .isEqualTo(Origin.DOPPELGANGER);
    }

    @Test
    void anEchoOfAnOldOwnVoteIsNoSignOfACopiedKey() {
        SigningGuard guard = awake(5, 9);
        for (int target = 10; target < 1_000; target++) {
            guard.signs(from(9, target));
        }

        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(10, 1))))
                .isEqualTo(Origin.KNOWN);
        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(998, 1))))
                .isEqualTo(Origin.KNOWN);
        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(998, 2))))
                .isEqualTo(Origin.DOPPELGANGER);
    }

    @Test
    void aForgottenVoteFromBeforeTheStartCountsAsSigned() {
        SigningGuard guard = new SigningGuard(VoteFixture.key(0), LastSigned.NOTHING, Slot.of(100), Slot.of(101), 1);

        assertThat(guard.onOwnVote(vote(0, checkpoint(99, 0), checkpoint(101, 1))))
                .isEqualTo(Origin.FORGOTTEN);

        assertThat(guard.silence(from(98, 110))).contains(Silence.SIGNED_LATER);
        assertThat(guard.silence(from(99, 110))).isEmpty();
        assertThat(guard.onOwnVote(vote(0, checkpoint(99, 0), checkpoint(101, 1))))
                .isEqualTo(Origin.KNOWN);
        assertThat(guard.onOwnVote(vote(0, checkpoint(99, 0), checkpoint(102, 1))))
                .isEqualTo(Origin.DOPPELGANGER);
    }

    @Test
    void signingAgainstTheGuardIsAnError() {
        SigningGuard guard = awake(5, 9);

        assertThatThrownBy(() -> guard.signs(from(5, 9))).isInstanceOf(InvariantBroken.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> guard.onOwnVote(vote(1, checkpoint(9, 0), checkpoint(10, 1))));
    }

    @Test
    void theLastSlotOfTheListeningPeriodIsNotSigned() {
        SigningGuard guard = new SigningGuard(VoteFixture.key(0), LastSigned.NOTHING, Slot.of(100), Slot.of(100), 1);

        assertThat(guard.silence(from(90, 101))).contains(Silence.LISTENING);
        assertThat(guard.silence(from(90, 102))).isEmpty();
    }

    @Test
    void aClosedHistoryCountsEverySlotBeforeTheStartAsSigned() {
        SigningGuard guard = new SigningGuard(VoteFixture.key(0), LastSigned.NOTHING, Slot.of(100), Slot.of(105), 1);

        guard.closeHistory();

        assertThat(guard.silence(from(90, 105))).contains(Silence.SIGNED_LATER);
    }

    @Test
    void aVoteOfACopiedKeyIsFoundAmongTheLast255OwnOnes() {
        SigningGuard guard = awake(5, 9);
        for (int target = 10; target <= 300; target++) {
            guard.signs(from(9, target));
        }

        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(45, 2))))
                .isEqualTo(Origin.KNOWN);
        assertThat(guard.onOwnVote(vote(0, checkpoint(9, 0), checkpoint(46, 2))))
                .isEqualTo(Origin.DOPPELGANGER);
    }
}
