package org.kindling.protocol;

import java.util.Arrays;

/**
 * Reads protobuf bytes field by field and accepts nothing but their canonical form, so that no second encoding is
 * needed to check it.
 *
 * <p>It suits the few types that make up most of the traffic. Their decoder throws {@link Unexpected} for everything
 * unusual, and the caller then uses {@link CanonicalForm}, which knows all types and names the fault.
 */
public final class CanonicalCursor {
    private static final int WIRE_TYPE_BITS = 3;
    private static final int LENGTH_DELIMITED = 2;

    private final byte[] bytes;
    private final int end;
    private int position;

    /** Reads a whole array, which must not change meanwhile. */
    public CanonicalCursor(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /** Reads a part of an array, which must not change meanwhile. */
    public CanonicalCursor(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.position = start;
        this.end = end;
    }

    /** The bytes have another form than expected, which may still be valid. */
    public static final class Unexpected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Has no stack trace, because the caller goes on in another way. */
        private Unexpected() {
            super("unexpected form", null, false, false);
        }
    }

    /** Continues only if this holds. */
    public static void expect(boolean holds) {
        if (!holds) {
            throw new Unexpected();
        }
    }

    /** The zero-based position of the next byte in the array. */
    public int position() {
        return position;
    }

    /** Whether there are more fields. */
    public boolean hasMore() {
        return position < end;
    }

    /** Expects that all bytes are read. */
    public void end() {
        expect(position == end);
    }

    /** Whether the next field is the number with this field number, which is absent if it is zero. */
    public long number(int field) {
        if (!startsWith(field << WIRE_TYPE_BITS)) {
            return 0;
        }
        long value = varint();
        expect(value > 0);
        return value;
    }

    /** Whether the next field is this length-delimited one; if so, its tag is read. */
    public boolean startsField(int field) {
        return startsWith(field << WIRE_TYPE_BITS | LENGTH_DELIMITED);
    }

    private boolean startsWith(int tag) {
        boolean isLong = tag > Byte.MAX_VALUE;
        int size = isLong ? 2 : 1;
        boolean isNext = position + size <= end
                && (isLong
                        ? bytes[position] == (byte) (tag | 0x80) && bytes[position + 1] == tag >>> 7
                        : bytes[position] == tag);
        position += isNext ? size : 0;
        return isNext;
    }

    /** The content of a nested message, whose tag was just read; this cursor continues after it. */
    public CanonicalCursor nested() {
        long length = varint();
        expect(length >= 0 && length <= end - position);
        CanonicalCursor inside = new CanonicalCursor(bytes, position, position + (int) length);
        position = inside.end;
        return inside;
    }

    /** The nested message of this field, which must be next. */
    public CanonicalCursor nested(int field) {
        expect(startsField(field));
        return nested();
    }

    /** Continues after this length-delimited field, which must be next. */
    public void skip(int field) {
        expect(startsField(field));
        long length = varint();
        expect(length <= end - position);
        position += (int) length;
    }

    /** A copy of the byte string of this field, which must be next and have this size. */
    public Bytes bytes(int field, int size) {
        CanonicalCursor content = nested(field);
        expect(content.size() == size);
        return Bytes.wrap(content.rest());
    }

    /** As {@link #bytes(int, int)}, without a copy if the byte string is equal to {@code likely}. */
    public Bytes bytes(int field, Bytes likely) {
        CanonicalCursor content = nested(field);
        expect(content.size() == likely.size());
        return likely.equalsAt(bytes, content.position) ? likely : Bytes.wrap(content.rest());
    }

    /** The number of bytes that are not read yet. */
    public int size() {
        return end - position;
    }

    /** A copy of all bytes that are not read yet. */
    public byte[] rest() {
        byte[] rest = Arrays.copyOfRange(bytes, position, end);
        position = end;
        return rest;
    }

    /** A varint of the shortest form, of at most 63 bits. */
    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
            expect(position < end);
            byte next = bytes[position++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                expect(next != 0 || shift == 0);
                return value;
            }
        }
        throw new Unexpected();
    }
}
