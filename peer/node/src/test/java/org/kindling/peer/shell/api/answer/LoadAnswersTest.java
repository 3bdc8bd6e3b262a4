package org.kindling.peer.shell.api.answer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView.Punctuality;

/** When a peer reports that it cannot keep up with slots of two seconds. */
final class LoadAnswersTest {
    @Test
    void anIdlePeerKeepsUpEvenIfTheBlocksOfOthersAreLate() {
        assertThat(keepsUp(3, 40)).isTrue();
        assertThat(keepsUp(3, 1_900)).isTrue();
        assertThat(keepsUp(300, 900)).isTrue();
    }

    @Test
    void aPeerWhoseEventsWaitDoesNot() {
        assertThat(keepsUp(600, 700)).isFalse();
        assertThat(keepsUp(150, 1_100)).isFalse();
    }

    private static boolean keepsUp(long waitMillis, long delayMillis) {
        return LoadAnswers.isKeepingUp(2_000, waitMillis, new Punctuality(32, delayMillis, 0, 0));
    }
}
