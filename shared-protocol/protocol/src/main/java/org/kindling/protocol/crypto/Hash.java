package org.kindling.protocol.crypto;

import java.security.MessageDigest;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * A SHA-256 hash.
 *
 * @param bytes exactly 32 bytes
 */
public record Hash(Bytes bytes) implements Comparable<Hash> {
    /** The length of every hash, in bytes. */
    public static final int SIZE = 32;

    /** All zeros: the parent of the first block and the root of an empty history. */
    public static final Hash ZERO = new Hash(Bytes.wrap(new byte[SIZE]));

    private static final int SHORT_DIGITS = 8;

    public Hash {
        Check.argument(bytes.size() == SIZE, "a hash has %s bytes, not %s", SIZE, bytes.size());
    }

    /** Plain SHA-256 of the concatenated parts. */
    public static Hash sha256(byte[]... parts) {
        Sha256 digest = Sha256.start();
        for (byte[] part : parts) {
            digest.add(part, 0, part.length);
        }
        return digest.hash();
    }

    /**
     * SHA-256 of the length of the domain's tag in one byte, the tag in ASCII, and the concatenated parts.
     *
     * <p>If the domain does not fix the lengths of the parts, the caller includes them in the parts.
     */
    public static Hash tagged(Domain domain, byte[]... parts) {
        Sha256 digest = Sha256.start();
        domain.addTo(digest);
        for (byte[] part : parts) {
            digest.add(part, 0, part.length);
        }
        return digest.hash();
    }

    /** As {@link #tagged(Domain, byte[]...)}, of the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    public static Hash tagged(Domain domain, byte[] bytes, int from, int to) {
        Sha256 digest = Sha256.start();
        domain.addTo(digest);
        digest.add(bytes, from, to);
        return digest.hash();
    }

    /** As {@link #tagged(Domain, byte[]...)}, of the first {@code length} bytes, and into the first 32 of the array. */
    public static void tagInPlace(Domain domain, byte[] bytes, int length) {
        Sha256 digest = Sha256.start();
        domain.addTo(digest);
        digest.add(bytes, 0, length);
        digest.end(bytes, 0);
    }

    /** As {@link #tagged(Domain, byte[]...)}, of two hashes and without copies of them. */
    public static Hash taggedPair(Domain domain, Hash first, Hash second) {
        Sha256 digest = Sha256.start();
        domain.addTo(digest);
        digest.add(first);
        digest.add(second);
        return digest.hash();
    }

    /** Plain SHA-256 of the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    public static Hash sha256(byte[] bytes, int from, int to) {
        Sha256 digest = Sha256.start();
        digest.add(bytes, from, to);
        return digest.hash();
    }

    /** A new SHA-256 digest for long input; it uses native code once {@link SignatureRule#best} has loaded that. */
    public static MessageDigest digest() {
        return Sha256.create(CorrettoProvider.loaded());
    }

    /** The hash with a copy of these 32 bytes. */
    public static Hash of(byte[] copied) {
        return new Hash(Bytes.of(copied));
    }

    /** The hash with these 64 hexadecimal digits. */
    public static Hash fromHex(String hex) {
        return new Hash(Bytes.fromHex(hex));
    }

    /** The 32 bytes as a new array. */
    public byte[] toArray() {
        return bytes.toArray();
    }

    /** All 64 hexadecimal digits. */
    public String hex() {
        return bytes.hex();
    }

    /** The first eight hexadecimal digits, for logs and toString. */
    public String shortHex() {
        return hex().substring(0, SHORT_DIGITS);
    }

    @Override
    public int compareTo(Hash other) {
        return bytes.compareTo(other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Hash that && bytes.equals(that.bytes);
    }

    /** The last four bytes. Rationale: proof of work fixes the first ones; the last ones are random. */
    @Override
    public int hashCode() {
        return bytes.lastInt();
    }

    @Override
    public String toString() {
        return hex();
    }
}
