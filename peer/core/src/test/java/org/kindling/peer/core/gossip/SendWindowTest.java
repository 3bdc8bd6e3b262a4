package org.kindling.peer.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.message.Message;

final class SendWindowTest {
    private static final long IDLE_MILLIS = 50;
    private static final int KIB = 1024;

    private final SendWindow window = new SendWindow();
    private long now = 1_000_000;

    /** Sends until the window is closed, and returns the bytes. */
    private int fill() {
        int bytes = 0;
        while (window.isOpen()) {
            window.sent(KIB);
            bytes += KIB;
        }
        return bytes;
    }

    private void acknowledge(long afterMillis) {
        Message.Ping ping = window.ping(now).orElseThrow();
        now += afterMillis;
        window.pong(ping.nonce(), IDLE_MILLIS, now);
    }

    private void roundTrips(int count, long millis) {
        for (int i = 0; i < count; i++) {
            fill();
            acknowledge(millis);
        }
    }

    @Test
    void aFewTransactionsNeedNoPing() {
        window.sent(KIB);

        assertThat(window.ping(now)).isEmpty();
        assertThat(window.isOpen()).isTrue();
    }

    @Test
    void promptPongsDoubleAFullWindowUpToItsLimit() {
        roundTrips(1, IDLE_MILLIS);
        assertThat(fill()).isEqualTo(2 * SendWindow.BYTES_AT_START);

        roundTrips(20, IDLE_MILLIS);

        assertThat(fill()).isEqualTo(SendWindow.BYTES_MAX);
    }

    @Test
    void aWindowThatIsNotUsedUpDoesNotGrow() {
        for (int i = 0; i < 20; i++) {
            window.sent(SendWindow.BYTES_AT_START / 2);
            acknowledge(IDLE_MILLIS);
        }

        assertThat(fill()).isEqualTo(SendWindow.BYTES_AT_START);
    }

    @Test
    void latePongsShrinkTheWindowButNeverCloseIt() {
        roundTrips(20, IDLE_MILLIS + 2 * SendWindow.DELAY_MILLIS_MAX);

        assertThat(fill()).isEqualTo(SendWindow.BYTES_MIN);
    }

    @Test
    void aPongForAnotherPingOpensNothing() {
        fill();
        Message.Ping ping = window.ping(now).orElseThrow();

        window.pong(ping.nonce() + 1, IDLE_MILLIS, now);

        assertThat(window.isOpen()).isFalse();
    }

    @Test
    void thePingIsRepeatedIfItsPongIsLost() {
        fill();
        assertThat(window.ping(now)).isPresent();
        assertThat(window.ping(now + 1)).isEmpty();

        now += SendWindow.REPEAT_MILLIS;
        acknowledge(IDLE_MILLIS);

        assertThat(window.isOpen()).isTrue();
    }

    @Test
    void aMissingPongLengthensTheEstimate() {
        fill();
        assertThat(window.ping(now)).isPresent();

        assertThat(window.millisFor(2 * SendWindow.BYTES_AT_START, now + 500)).isEqualTo(1_000);
    }
}
