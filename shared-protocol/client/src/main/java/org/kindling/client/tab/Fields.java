package org.kindling.client.tab;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/** Writes the values of a {@link Journal}: numbers in eight bytes, and bytes after their length in four. */
final class Fields {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Fields add(long number) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return this;
    }

    Fields add(Bytes bytes) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.size()).array());
        out.writeBytes(bytes.toArray());
        return this;
    }

    Bytes bytes() {
        return Bytes.wrap(out.toByteArray());
    }

    /** Throws an {@link IllegalArgumentException} at the end of its input. */
    static final class Reader {
        private final Bytes in;
        private int at;

        Reader(Bytes in) {
            this.in = in;
        }

        boolean hasMore() {
            return at < in.size();
        }

        long number() {
            return take(Long.BYTES).longAt(0);
        }

        Bytes bytes() {
            return take(take(Integer.BYTES).intAt(0));
        }

        private Bytes take(int length) {
            Check.argument(length >= 0 && length <= in.size() - at, "a field is cut");
            at += length;
            return in.slice(at - length, at);
        }
    }
}
