package org.kindling.protocol;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * An immutable byte string, ordered lexicographically as unsigned bytes.
 *
 * <p>Rationale: arrays are mutable and compare by identity, which is unsafe for values that are hashed, signed or used
 * as map keys.
 */
public final class Bytes implements Comparable<Bytes> {
    /** The empty byte string. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final int SHOWN_BYTES = 32;

    private final byte[] value;
    /**
     * Computed on first use, as in {@link String}; zero until then. The race is harmless: every thread computes the
     * same value.
     */
    private int hash;

    private Bytes(byte[] value) {
        this.value = value;
    }

    /** A copy of the given bytes. */
    public static Bytes of(byte... bytes) {
        return wrap(copy(bytes));
    }

    /** Rationale: without the optimising compiler, {@code clone} is a call into the JVM. */
    private static byte[] copy(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length);
    }

    /** Wraps the given array without a copy; the caller must not modify it afterwards. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array);
    }

    /** The next bytes of this generator; a secret needs a secure one. */
    public static Bytes random(RandomGenerator random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return wrap(bytes);
    }

    /**
     * Parses pairs of hexadecimal digits, upper or lower case.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static Bytes fromHex(String hex) {
        return wrap(HexFormat.of().parseHex(hex));
    }

    public int size() {
        return value.length;
    }

    public boolean isEmpty() {
        return value.length == 0;
    }

    /**
     * The byte at a zero-based position.
     *
     * @throws IndexOutOfBoundsException if the position is out of range
     */
    public byte at(int position) {
        return value[position];
    }

    /**
     * The four bytes starting at a position as a big-endian number.
     *
     * @throws IndexOutOfBoundsException if fewer than four bytes remain
     */
    public int intAt(int position) {
        return value[position] << 24
                | (value[position + 1] & 0xff) << 16
                | (value[position + 2] & 0xff) << 8
                | (value[position + 3] & 0xff);
    }

    /**
     * The eight bytes starting at a position as a big-endian number.
     *
     * @throws IndexOutOfBoundsException if fewer than eight bytes remain
     */
    public long longAt(int position) {
        return (long) intAt(position) << Integer.SIZE | Integer.toUnsignedLong(intAt(position + Integer.BYTES));
    }

    /**
     * The last four bytes as a big-endian number.
     *
     * @throws IndexOutOfBoundsException if there are fewer than four bytes
     */
    public int lastInt() {
        return intAt(value.length - Integer.BYTES);
    }

    /** A copy, which the caller may modify. */
    public byte[] toArray() {
        return copy(value);
    }

    /** The array itself, without a copy; the caller must not modify it. */
    public byte[] unwrap() {
        return value;
    }

    /**
     * The bytes from {@code from} (inclusive) to {@code to} (exclusive).
     *
     * @throws IllegalArgumentException unless {@code 0 <= from <= to <= size()}
     */
    public Bytes slice(int from, int to) {
        Check.argument(
                0 <= from && from <= to && to <= value.length,
                "slice %s..%s is out of range for %s bytes",
                from,
                to,
                size());
        return from == 0 && to == value.length ? this : wrap(Arrays.copyOfRange(value, from, to));
    }

    /** This byte string followed by {@code others}. */
    public Bytes concat(Bytes others) {
        byte[] both = Arrays.copyOf(value, value.length + others.value.length);
        System.arraycopy(others.value, 0, both, value.length, others.value.length);
        return wrap(both);
    }

    public boolean startsWith(Bytes prefix) {
        int length = prefix.value.length;
        return length <= value.length && Arrays.equals(value, 0, length, prefix.value, 0, length);
    }

    /** Whether an array contains these bytes at this position, and has room for them there. */
    boolean equalsAt(byte[] array, int from) {
        return Arrays.equals(value, 0, value.length, array, from, from + value.length);
    }

    /** Appends all bytes to a buffer that has room for them. */
    public void writeTo(ByteBuffer buffer) {
        buffer.put(value);
    }

    /** Copies all bytes into an array that has room for them from this position on. */
    public void copyTo(byte[] array, int at) {
        System.arraycopy(value, 0, array, at, value.length);
    }

    /** Feeds all bytes to a digest. */
    public void update(MessageDigest digest) {
        digest.update(value);
    }

    /** All bytes as lower-case hexadecimal digits. */
    public String hex() {
        return HexFormat.of().formatHex(value);
    }

    /** Unsigned lexicographic order; a prefix sorts before the longer string. */
    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Bytes that && Arrays.equals(value, that.value);
    }

    /** Identical in every JVM, so that maps keyed by bytes iterate in the same order on every machine. */
    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(value);
        }
        return hash;
    }

    /** Hexadecimal digits, truncated after 32 bytes to keep log lines short. */
    @Override
    public String toString() {
        if (value.length <= SHOWN_BYTES) {
            return hex();
        }
        return HexFormat.of().formatHex(value, 0, SHOWN_BYTES) + "…(" + value.length + " bytes)";
    }
}
