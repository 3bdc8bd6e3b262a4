package org.kindling.peer.shell.disk.log;

import java.nio.ByteBuffer;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32C;

/**
 * One entry of a log, big-endian: marker (4), length of the content (4), start of its batch (8), CRC32C (4), content.
 * The marker is the first half of the log's salt.
 *
 * <p>The checksum covers the log's salt, the frame's own position, the fields before the checksum and the content.
 * Rationale: users choose the contents of transactions. Without the secret salt, a complete frame could be hidden
 * inside a block, and the search for the next intact frame after damage would find a block that was never checked. The
 * position detects a frame written to the wrong place.
 *
 * <p>A batch is what was synced together. Rationale: a log is synced after every batch, so damage before the newest
 * batch is corruption and damage within it may be a torn write; without the batch the two could not be told apart.
 */
public final class LogFrame {
    public static final int HEADER_BYTES = 20;
    private static final int CHECKSUM_AT = 16;

    private LogFrame() {}

    /** The position of a frame. */
    public record Place(long offset, int length) {
        public long end() {
            return offset + HEADER_BYTES + length;
        }
    }

    static int marker(long salt) {
        return (int) (salt >>> Integer.SIZE);
    }

    /**
     * The content of a frame. Rationale: a block is encoded where it is written, without an array of its own.
     *
     * @param writer writes {@code length} bytes into an array, from a position on
     */
    public record Content(int length, ObjIntConsumer<byte[]> writer) {
        public static Content of(byte[] bytes) {
            return new Content(bytes.length, (out, at) -> System.arraycopy(bytes, 0, out, at, bytes.length));
        }
    }

    /** Writes a frame for this offset of the log into a buffer that has an array. */
    public static void put(ByteBuffer out, long salt, long offset, long batch, Content content) {
        int start = out.position();
        out.putInt(marker(salt)).putInt(content.length).putLong(batch).putInt(0);
        content.writer.accept(out.array(), out.arrayOffset() + out.position());
        out.position(out.position() + content.length);
        out.putInt(start + CHECKSUM_AT, checksum(out, start, content.length, salt, offset));
    }

    /** Whether an intact frame with a content of this length begins at this position of the array. */
    static boolean isIntact(byte[] bytes, int start, int length, long salt, long offset) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return in.getInt(start) == marker(salt)
                && in.getInt(start + 4) == length
                && in.getInt(start + CHECKSUM_AT) == checksum(in, start, length, salt, offset);
    }

    private static int checksum(ByteBuffer frame, int start, int length, long salt, long offset) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(salt)
                .putLong(offset)
                .flip());
        crc.update(frame.slice(start, CHECKSUM_AT));
        crc.update(frame.slice(start + HEADER_BYTES, length));
        return (int) crc.getValue();
    }
}
