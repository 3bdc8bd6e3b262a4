package org.kindling.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;

/**
 * Decodes untrusted bytes into a checked value, in a fixed order: total length, structure, parsing, field ranges,
 * canonical form.
 *
 * <p>Length and list sizes are bounded before anything is parsed (CWE-770). Bytes that do not re-encode to themselves
 * are refused, so that every value has exactly one encoding. This class translates the exceptions of protobuf and of
 * the value types into a {@link Fault}.
 *
 * @param <M> the protobuf message
 * @param <T> the decoded value, which checks its own ranges
 */
public final class CanonicalForm<M extends Message, T> {
    private final String name;
    private final int bytesMax;
    private final M blank;
    private final Outline outline;
    private final Words<M, T> converter;
    private final Encoding<T> encoding;

    /**
     * The canonical form of one type.
     *
     * @param name the type's name in fault details
     * @param bytesMax the longest encoding
     * @param blank the default instance of the protobuf message
     */
    public CanonicalForm(String name, int bytesMax, M blank, Words<M, T> converter, Encoding<T> encoding) {
        this.name = name;
        this.bytesMax = bytesMax;
        this.blank = blank;
        this.outline = SchemaOutlines.of(blank.getClass()).orElseGet(() -> Outline.of(blank.getDescriptorForType()));
        this.converter = converter;
        this.encoding = encoding;
    }

    /** Converts the protobuf message to the value; may throw what the value's constructor throws. */
    @FunctionalInterface
    public interface Words<M, T> {
        /** Converts one message. */
        T read(M schema) throws MalformedException;
    }

    /** Writes the canonical encoding of a value. */
    @FunctionalInterface
    public interface Encoding<T> {
        /** All bytes of the value. */
        byte[] encode(T value);
    }

    /**
     * Decodes a complete byte string. The array must not change afterwards.
     *
     * @throws MalformedException naming the first rule that is broken
     */
    public T decode(byte[] bytes) throws MalformedException {
        limit(bytes.length);
        outline.check(bytes);
        T value = read(bytes);
        if (!Arrays.equals(bytes, encoding.encode(value))) {
            throw new MalformedException(Fault.NOT_CANONICAL, "the " + name + " does not re-encode to the same bytes");
        }
        return value;
    }

    /**
     * Converts a value nested in a larger message; the outer message enforces canonical form for both.
     *
     * @throws MalformedException if the value is too long or breaks a rule of its own
     * @throws IllegalArgumentException if a field is out of range
     */
    public T within(M schema) throws MalformedException {
        limit(schema.getSerializedSize());
        return converter.read(schema);
    }

    private void limit(int bytes) throws MalformedException {
        if (bytes > bytesMax) {
            throw new MalformedException(
                    Fault.OUT_OF_RANGE, "a " + name + " has at most " + bytesMax + " bytes, not " + bytes);
        }
    }

    private T read(byte[] bytes) throws MalformedException {
        try {
            return converter.read(parse(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException(Fault.UNREADABLE, String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Aliases the array instead of copying every byte string out of it. */
    @SuppressWarnings("unchecked")
    private M parse(byte[] bytes) throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        M schema = (M) blank.getParserForType().parseFrom(in);
        in.checkLastTagWas(0);
        return schema;
    }

    /** The bytes as a protobuf {@code ByteString}, sharing the array. */
    public static ByteString schema(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unwrap());
    }

    /**
     * The bytes of a {@code ByteString}, copied. Rationale: a value that is kept must not keep the whole frame it
     * arrived in.
     */
    public static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }
}
