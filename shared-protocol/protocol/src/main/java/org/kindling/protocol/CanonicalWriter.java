package org.kindling.protocol;

/** Writes length-delimited protobuf fields whose contents are encoded already. */
public final class CanonicalWriter {
    private static final int WIRE_TYPE_BITS = 3;
    private static final int LENGTH_DELIMITED = 2;

    private final byte[] out;
    private final int end;
    private int position;

    /** @param size the sum of the {@link #size} of all fields */
    public CanonicalWriter(int size) {
        this(new byte[size], 0, size);
    }

    /** Writes fields of this size into an existing array, from this position on. */
    public CanonicalWriter(byte[] out, int from, int size) {
        this.out = out;
        this.position = from;
        this.end = from + size;
    }

    /** The size of a field with a content of this size. */
    public static int size(int field, int contentBytes) {
        return varintSize(field << WIRE_TYPE_BITS) + varintSize(contentBytes) + contentBytes;
    }

    private static int varintSize(int value) {
        int size = 1;
        for (int rest = value; rest > 0x7f; rest >>>= 7) {
            size++;
        }
        return size;
    }

    /** Writes a field. */
    public CanonicalWriter field(int field, Bytes content) {
        start(field, content.size());
        content.copyTo(out, position);
        position += content.size();
        return this;
    }

    /** Starts a field whose content, of this size, is written next. */
    public CanonicalWriter start(int field, int contentBytes) {
        varint(field << WIRE_TYPE_BITS | LENGTH_DELIMITED);
        varint(contentBytes);
        return this;
    }

    private void varint(int value) {
        int rest = value;
        while (rest > 0x7f) {
            out[position++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out[position++] = (byte) rest;
    }

    /** The array with the written bytes; all fields must be complete. */
    public byte[] array() {
        Check.invariant(position == end, "%s bytes are missing", end - position);
        return out;
    }
}
