package org.kindling.protocol.wire.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalWriter;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.file.FileStep.Delivery;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.schema.EnvelopeMessage;
import org.kindling.protocol.wire.Frame;
import org.kindling.protocol.wire.MessageReader;

/** The {@link Frame} of a {@link Delivery} in two arrays, so that the bytes of the file, its tail, are not copied. */
public final class SplitFrame {
    /** Takes the place of the tail in the codec, which knows no empty slice. */
    private static final Bytes ONE_BYTE = Bytes.of((byte) 0);

    /** The tag and the length of the step, in a message with a whole piece. */
    private static final int ENVELOPE_BYTES = 5;

    private SplitFrame() {}

    /** The frame without the bytes of the file. */
    public static byte[] head(int magic, Delivery delivery) {
        int stepBytes = FileStepCodec.size(delivery);
        int payloadBytes = CanonicalWriter.size(EnvelopeMessage.FILES_FIELD_NUMBER, stepBytes);
        int envelopeBytes = payloadBytes - stepBytes;
        byte[] frame = FileStepCodec.encodeAfter(Frame.HEADER_BYTES + envelopeBytes, with(delivery, ONE_BYTE));
        ByteBuffer.wrap(frame).putInt(magic).putInt(payloadBytes);
        new CanonicalWriter(frame, Frame.HEADER_BYTES, envelopeBytes)
                .start(EnvelopeMessage.FILES_FIELD_NUMBER, stepBytes);
        return Arrays.copyOf(frame, frame.length - 1);
    }

    /** What {@link MessageReader#decode} makes of both parts of a payload together. The result may share the tail. */
    public static Message decode(byte[] start, byte[] tail) throws MalformedException {
        if (tail.length == 0) {
            return MessageReader.decode(start);
        }
        try {
            ByteBuffer step =
                    ByteBuffer.wrap(Arrays.copyOf(start, start.length + 1)).position(ENVELOPE_BYTES);
            if (FileStepCodec.decode(step) instanceof Delivery shortened) {
                Delivery whole = with(shortened, Bytes.wrap(tail));
                byte[] head = head(0, whole);
                if (Arrays.equals(head, Frame.HEADER_BYTES, head.length, start, 0, start.length)) {
                    return new Message.Files(whole);
                }
            }
        } catch (MalformedException | IllegalArgumentException other) {
            // The ordinary reader decides.
        }
        return MessageReader.decode(Bytes.wrap(start).concat(Bytes.wrap(tail)).unwrap());
    }

    private static Delivery with(Delivery delivery, Bytes bytes) {
        return new Delivery(delivery.content(), delivery.slice(), delivery.path(), bytes);
    }
}
