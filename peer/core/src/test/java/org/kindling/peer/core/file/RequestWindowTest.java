package org.kindling.peer.core.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.file.Content;

final class RequestWindowTest {
    private static final int ANSWERS = 200;
    private static final long PING_MILLIS = 2;

    /** The share of the time that one request after the other spends in pauses. */
    private static double paused(IntToLongFunction millisOfAnswer) {
        RequestWindow window = new RequestWindow();
        long nowMillis = 0;
        long pausedMillis = 0;
        for (int answer = 0; answer < ANSWERS; answer++) {
            long requestedMillis = Math.max(nowMillis, window.pauseEndMillis());
            pausedMillis += requestedMillis - nowMillis;
            window.requested(Content.BLOCK_BYTES, requestedMillis);
            nowMillis = requestedMillis + millisOfAnswer.applyAsLong(answer);
            window.answered(Content.BLOCK_BYTES, requestedMillis, PING_MILLIS, nowMillis);
        }
        return (double) pausedMillis / nowMillis;
    }

    @Test
    void lateAnswersAmongFastOnesDoNotSlowATransfer() {
        assertThat(paused(answer -> answer % 3 == 0 ? PING_MILLIS : 200)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"2, 8", "40, 0"})
    void onlyANearLinkGetsItsRequestsInBursts(long tripMillis, int pieces) {
        RequestWindow window = new RequestWindow();
        assertThat(window.burstBytes()).isZero();

        for (int answer = 0; answer < ANSWERS; answer++) {
            while (window.hasRoom()) {
                window.requested(Content.PIECE_BYTES, 0);
            }
            window.answered(Content.PIECE_BYTES, 0, tripMillis, tripMillis);
        }

        assertThat(window.burstBytes()).isEqualTo(pieces * Content.PIECE_BYTES);
        assertThat(window.hasRoomForBurst()).isEqualTo(pieces == 0);
    }

    @Test
    void aLastingQueueGetsMostOfTheTimeToDrain() {
        assertThat(paused(answer -> answer == 0 ? PING_MILLIS : 200)).isBetween(0.75, 0.9);
    }
}
