package org.kindling.protocol.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Fault;
import org.kindling.protocol.file.Content;

/**
 * Splits the byte stream of a link into payloads; chunks can have any size. Not thread-safe, one instance per link.
 *
 * <p>The length is checked before memory is allocated, and the buffer grows only with the bytes received. Rationale: an
 * eight-byte header must not make the receiver allocate a mebibyte.
 *
 * <p>After a fault the next frame boundary is unknown, so the reader returns the same fault for all further input.
 */
public final class FrameReader {
    /** Payloads up to this length are allocated at once; growing the buffer in steps would copy them twice. */
    private static final int INITIAL_BYTES_MAX = 16 * 1024;

    /** More than the fields and the longest path that precede a piece in its payload. */
    private static final int BEFORE_PIECE_BYTES_MAX = 1024;

    private static final byte[] NONE = new byte[0];

    private final int magic;
    private final ByteBuffer header = ByteBuffer.allocate(Frame.HEADER_BYTES);
    private byte[] payload = NONE;
    private byte[] tail = NONE;
    private boolean hasSentPiece;

    /** Without the tail. */
    private int payloadLength;

    private int arrived;
    private @Nullable Fault fault;

    /** A reader for a new stream of the network with this magic. */
    public FrameReader(int magic) {
        this.magic = magic;
    }

    /**
     * Consumes all bytes of a chunk.
     *
     * @param payloads receives each complete payload in order, as a new array
     * @return the fault, if any: {@link Fault#FRAME_OF_ANOTHER_NETWORK} or {@link Fault#FRAME_TOO_LARGE}
     */
    public Optional<Fault> feed(byte[] chunk, Consumer<byte[]> payloads) {
        return feed(ByteBuffer.wrap(chunk), payloads);
    }

    /** The same for the remaining bytes of a buffer; each byte is copied once, into its payload. */
    public Optional<Fault> feed(ByteBuffer chunk, Consumer<byte[]> payloads) {
        return feed(chunk, size -> NONE, (whole, none) -> payloads.accept(whole));
    }

    /**
     * The same with each payload in two parts. The second is empty, unless the payload has the size of a message with a
     * whole piece of a file, and the link has sent as many bytes in one frame before.
     *
     * @param tails gives an array of this size, for the end of such a payload
     */
    public Optional<Fault> feed(ByteBuffer chunk, IntFunction<byte[]> tails, BiConsumer<byte[], byte[]> payloads) {
        while (fault == null && chunk.hasRemaining()) {
            if (header.hasRemaining()) {
                readHeader(chunk, tails);
            } else {
                readPayload(chunk);
            }
            if (fault == null && !header.hasRemaining() && arrived == payloadLength + tail.length) {
                byte[] end = tail;
                payloads.accept(completed(), end);
            }
        }
        return Optional.ofNullable(fault);
    }

    /** The number of bytes allocated for an incomplete frame. */
    public int heldBytes() {
        return payload.length + tail.length;
    }

    private void readHeader(ByteBuffer chunk, IntFunction<byte[]> tails) {
        while (header.hasRemaining() && chunk.hasRemaining()) {
            header.put(chunk.get());
        }
        if (header.position() >= Integer.BYTES && header.getInt(0) != magic) {
            fault = Fault.FRAME_OF_ANOTHER_NETWORK;
        } else if (!header.hasRemaining()) {
            payloadLength = header.getInt(Integer.BYTES);
            fault = payloadLength < 0 || payloadLength > Frame.PAYLOAD_BYTES_MAX ? Fault.FRAME_TOO_LARGE : null;
            int before = payloadLength - Content.PIECE_BYTES;
            if (hasSentPiece && before > 0 && before < BEFORE_PIECE_BYTES_MAX) {
                tail = tails.apply(Content.PIECE_BYTES);
                payloadLength -= tail.length;
            }
        }
    }

    private void readPayload(ByteBuffer chunk) {
        boolean isTail = arrived >= payloadLength;
        int count = Math.min(chunk.remaining(), payloadLength + (isTail ? tail.length : 0) - arrived);
        if (isTail) {
            chunk.get(tail, arrived - payloadLength, count);
        } else {
            ensureCapacity(arrived + count);
            chunk.get(payload, arrived, count);
        }
        arrived += count;
    }

    /** The sizes are halves of the whole. Rationale: a slice of a file is just above a power of two. */
    private void ensureCapacity(int needed) {
        if (payload.length < needed) {
            int capacity = payloadLength;
            while (capacity > INITIAL_BYTES_MAX && capacity / 2 >= needed) {
                capacity /= 2;
            }
            payload = Arrays.copyOf(payload, capacity);
        }
    }

    private byte[] completed() {
        byte[] whole = payload;
        header.clear();
        hasSentPiece |= arrived > Content.PIECE_BYTES;
        payload = NONE;
        tail = NONE;
        arrived = 0;
        payloadLength = 0;
        return whole;
    }
}
