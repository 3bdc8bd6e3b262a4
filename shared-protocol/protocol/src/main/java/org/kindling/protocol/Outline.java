package org.kindling.protocol;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.schema.LimitsSchema;

/**
 * The permitted structure of an encoded protobuf message: its fields in ascending order, their wire types and the size
 * limit of each list.
 *
 * <p>Bytes are checked against it before they are parsed, without allocating memory. Rationale: an empty list item
 * takes two bytes on the wire and about forty in a parser, so one mebibyte of them, or of unknown fields, would take
 * fifty mebibytes of heap.
 */
final class Outline {
    private final @Nullable Field[] fields;

    /** @param byNumber all fields of the message */
    Outline(NavigableMap<Integer, Field> byNumber) {
        this.fields = new Field[byNumber.isEmpty() ? 1 : byNumber.lastKey() + 1];
        byNumber.forEach((number, field) -> fields[number] = field);
    }

    /**
     * One field.
     *
     * @param most the maximum number of items; one if the field is not repeated
     * @param wireType of each item, or of the whole list if it is packed
     * @param packed the wire type of the numbers in a packed list, or −1
     * @param inside the outline of the nested message, or null
     */
    record Field(
            int most, int wireType, int packed, @Nullable Outline inside) {
        static Field of(int most, WireFormat.FieldType type, boolean isPacked, @Nullable Outline inside) {
            return isPacked
                    ? new Field(most, WireFormat.WIRETYPE_LENGTH_DELIMITED, type.getWireType(), null)
                    : new Field(most, type.getWireType(), -1, inside);
        }
    }

    /** The outline of a message type, nested types included; the schema has no recursive type. */
    static Outline of(Descriptor message) {
        NavigableMap<Integer, Field> fields = new TreeMap<>();
        for (FieldDescriptor field : message.getFields()) {
            fields.put(field.getNumber(), field(field));
        }
        return new Outline(fields);
    }

    private static Field field(FieldDescriptor field) {

        Outline inside = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? of(field.getMessageType()) : null;
        int most = field.isRepeated() ? field.getOptions().getExtension(LimitsSchema.most) : 1;
        Check.invariant(most > 0, "the repeated field %s has no size limit", field.getFullName());
        return Field.of(most, field.getLiteType(), field.isPacked(), inside);
    }

    /**
     * Checks an encoded message.
     *
     * @throws MalformedException at the first byte that does not fit
     */
    void check(byte[] bytes) throws MalformedException {
        check(new Cursor(bytes), bytes.length);
    }

    private void check(Cursor cursor, int end) throws MalformedException {
        int last = 0;
        int count = 0;
        while (cursor.position < end) {
            int tag = cursor.int32(end);
            int number = tag >>> 3;
            Field field = number < fields.length ? fields[number] : null;
            if (field == null || number < last || field.wireType != (tag & 7)) {
                throw new MalformedException(Fault.NOT_CANONICAL, "at field " + number);
            }
            count = number == last ? count + 1 : 1;
            require(count <= field.most, field.most == 1 ? Fault.NOT_CANONICAL : Fault.TOO_MANY_ITEMS, number);
            checkValue(cursor, end, field, number);
            last = number;
        }
    }

    private static void checkValue(Cursor cursor, int end, Field field, int number) throws MalformedException {
        if (field.wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            cursor.skip(field.wireType, end);
            return;
        }
        int length = cursor.int32(end);
        require(length >= 0 && length <= end - cursor.position, Fault.UNREADABLE, number);
        int endOfValue = cursor.position + length;
        if (field.inside != null) {
            field.inside.check(cursor, endOfValue);
        } else if (field.packed >= 0) {
            for (int count = 0; cursor.position < endOfValue; count++) {
                require(count < field.most, Fault.TOO_MANY_ITEMS, number);
                cursor.skip(field.packed, endOfValue);
            }
        }
        cursor.position = endOfValue;
    }

    private static void require(boolean holds, Fault fault, int number) throws MalformedException {
        if (!holds) {
            throw new MalformedException(fault, "at field " + number);
        }
    }

    /** A read position in the bytes. */
    private static final class Cursor {
        private static final int VARINT_BYTES_MAX = 10;

        private final byte[] bytes;
        private int position;

        private Cursor(byte[] bytes) {
            this.bytes = bytes;
        }

        /** The lowest 32 bits of a varint; the canonical rule covers the bits above. */
        private int int32(int end) throws MalformedException {
            int value = 0;
            for (int shift = 0; shift < 7 * VARINT_BYTES_MAX; shift += 7) {
                require(position < end, Fault.UNREADABLE, 0);
                byte next = bytes[position++];
                value |= shift < Integer.SIZE ? (next & 0x7f) << shift : 0;
                if (next >= 0) {
                    return value;
                }
            }
            throw new MalformedException(Fault.UNREADABLE, "a varint of more than 10 bytes");
        }

        private void skip(int wireType, int end) throws MalformedException {
            switch (wireType) {
                case WireFormat.WIRETYPE_FIXED32 -> position += Integer.BYTES;
                case WireFormat.WIRETYPE_FIXED64 -> position += Long.BYTES;
                default -> int32(end);
            }
            require(position <= end, Fault.UNREADABLE, 0);
        }
    }
}
