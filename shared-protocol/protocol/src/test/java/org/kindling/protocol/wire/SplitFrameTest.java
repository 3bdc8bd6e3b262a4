package org.kindling.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.file.HashTree;
import org.kindling.protocol.file.Slice;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.internal.SplitFrame;

final class SplitFrameTest {
    private static final int MAGIC = 7;
    private static final Bytes PIECE = Bytes.random(new Random(1), Content.PIECE_BYTES);

    private final Random random = new Random(2);

    private FileStep.Delivery delivery(int hashes, int bytes) {
        return new FileStep.Delivery(
                new Content.Id(1, 2),
                new Slice(Content.PIECE_LEVEL, 3),
                Bytes.random(random, hashes * Hash.SIZE),
                PIECE.slice(0, bytes));
    }

    /** Followed by a piece, these bytes give the same message or fault as in one array. */
    static void compare(byte[] start) {
        assertThat(outcome(start, PIECE))
                .isEqualTo(outcome(Bytes.wrap(start).concat(PIECE).unwrap(), Bytes.EMPTY));
    }

    private static Object outcome(byte[] start, Bytes tail) {
        try {
            return SplitFrame.decode(start, tail.unwrap());
        } catch (MalformedException refused) {
            return refused.fault();
        }
    }

    @Test
    void headAndBytesAreTheOrdinaryFrame() {
        for (int i = 0; i < 200; i++) {
            FileStep.Delivery delivery = delivery(i % HashTree.HEIGHT_MAX, 1 + random.nextInt(1 << (i % 19)));

            assertThat(Bytes.wrap(SplitFrame.head(MAGIC, delivery)).concat(delivery.bytes()))
                    .isEqualTo(Bytes.wrap(Frame.of(MAGIC, new Message.Files(delivery))));
        }
    }

    @Test
    void damagedAndShorterDeliveriesAreReadAsInOneArray() {
        for (int i = 0; i < 400; i++) {
            byte[] payload = MessageCodec.encode(
                    new Message.Files(delivery(i % 3, PIECE.size() - (i % 2) * random.nextInt(28))));
            byte[] start = Arrays.copyOf(payload, payload.length - PIECE.size());
            start[random.nextInt(start.length)] ^= (byte) (1 << random.nextInt(10));

            compare(start);
        }
    }

    @Test
    void aPieceGetsItsOwnArrayAtEverySplitOnceTheLinkHasSentOne() {
        Message message = new Message.Files(delivery(1, PIECE.size()));
        byte[] frame = Frame.of(MAGIC, message);
        FrameReader reader = new FrameReader(MAGIC);
        List<Integer> tails = new ArrayList<>();

        for (int cut = 0; cut < 80; cut++) {
            for (ByteBuffer chunk : List.of(
                    ByteBuffer.wrap(frame).limit(cut), ByteBuffer.wrap(frame).position(cut))) {
                reader.feed(chunk, byte[]::new, (start, tail) -> {
                    assertThat(outcome(start, Bytes.wrap(tail))).isEqualTo(message);
                    tails.add(tail.length);
                });
            }
        }

        assertThat(tails).hasSize(80).startsWith(0).containsOnlyOnce(0);
    }
}
