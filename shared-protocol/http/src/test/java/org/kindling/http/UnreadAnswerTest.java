package org.kindling.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UnreadAnswerTest {
    private static final int ANSWER_BYTES = 1_000_000;

    private final Connection connection = new Connection();

    /** A connection whose client takes only what the test permits. */
    private static final class Connection extends EmbeddedChannel {
        private int readable;

        Connection() {
            super(new UnreadAnswer());
            freezeTime();
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer waiting) {
            if (readable > 0) {
                waiting.removeBytes(readable);
                readable = 0;
            }
        }

        void answer() {
            writeOutbound(Unpooled.wrappedBuffer(new byte[ANSWER_BYTES]));
        }

        void read(int bytes) {
            readable = bytes;
            flush();
        }

        void pass(long seconds) {
            for (long second = 0; second < seconds; second++) {
                advanceTimeBy(1, TimeUnit.SECONDS);
                runScheduledPendingTasks();
            }
        }
    }

    @Test
    void clientThatDoesNotReadIsDisconnectedWithinFifteenSeconds() {
        connection.answer();
        connection.read(1_000);

        connection.pass(15);

        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void clientThatReadsSlowlyGetsTheWholeAnswer() {
        connection.answer();

        for (int read = 0; read < ANSWER_BYTES; read += 10_000) {
            connection.pass(9);
            connection.read(10_000);
        }
        connection.pass(60);

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void connectionWithoutWaitingDataStaysOpen() {
        connection.answer();
        connection.read(ANSWER_BYTES);

        connection.pass(60);

        assertThat(connection.isOpen()).isTrue();
    }
}
