package org.kindling.peer.shell.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.message.Message;

/** Counts what the event loops of a link allocate. Each copy of a piece on the heap would add one byte for a byte. */
final class LinkWorkIT {
    private static final int PIECES = 32;

    /** Elsewhere the JDK's TLS runs, which makes copies of its own. */
    private static final boolean HAS_NATIVE_TLS =
            "Linux amd64".equals(System.getProperty("os.name") + " " + System.getProperty("os.arch"));

    @Test
    void piecesTravelWithoutNewArrays() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (TransportFixture alice = new TransportFixture(vertx, 1, NetLimits.standard());
                TransportFixture bob = TransportFixture.listening(vertx, 2, NetLimits.standard())) {
            LinkId link = alice.dial(bob.endpoint(), Optional.empty());
            alice.next(Event.Connected.class);
            bob.next(Event.Connected.class);

            long least = Long.MAX_VALUE;
            for (int round = 0; round < 4; round++) {
                long before = allocated(alice) + allocated(bob);
                for (int piece = 0; piece < PIECES; piece++) {
                    pass(alice, link, bob, piece);
                }
                least = Math.min(least, allocated(alice) + allocated(bob) - before);
            }

            assertThat((double) least / (PIECES * Content.PIECE_BYTES))
                    .as("bytes that both ends allocate for a byte")
                    .isLessThan(HAS_NATIVE_TLS ? 0.5 : 8);
        } finally {
            TransportFixture.settle(vertx.close());
        }
    }

    private static void pass(TransportFixture from, LinkId link, TransportFixture to, int piece) throws Exception {
        byte[] read = from.seen(any -> PiecePool.borrow(Content.PIECE_BYTES));
        Arrays.fill(read, (byte) piece);
        Bytes expected = Bytes.of(read);
        from.send(
                link,
                new Message.Files(new FileStep.Delivery(
                        new Content.Id(1, 2),
                        new Slice(Content.PIECE_LEVEL, piece),
                        Bytes.wrap(new byte[64]),
                        Bytes.wrap(read))));

        Message.Files message =
                (Message.Files) to.next(Event.MessageReceived.class).message();
        Bytes arrived = ((FileStep.Delivery) message.step()).bytes();
        assertThat(arrived).isEqualTo(expected);
        PiecePool.giveBack(arrived.unwrap());
    }

    private static long allocated(TransportFixture end) throws Exception {
        return end.seen(
                any -> ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getCurrentThreadAllocatedBytes());
    }
}
