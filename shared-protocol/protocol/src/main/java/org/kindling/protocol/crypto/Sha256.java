package org.kindling.protocol.crypto;

import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.InvariantBroken;

/**
 * One SHA-256 digest per thread (FIPS 180-4), in native code once its library is loaded.
 *
 * <p>Rationale: creating one in the JDK costs as much as hashing a short message. Native code takes a fifth of the time
 * that the JVM's digest takes until the optimising JIT compiler has replaced it, which a peer does without. Short parts
 * are gathered, because a call of native code costs as much as hashing one of them.
 */
final class Sha256 {
    private static final String ALGORITHM = "SHA-256";
    private static final int GATHERED_MAX = 512;
    private static final ThreadLocal<Sha256> OF_THREAD = ThreadLocal.withInitial(Sha256::new);

    private final byte[] gathered = new byte[GATHERED_MAX];
    private int count;
    private MessageDigest digest = create(null);
    private boolean isNative;
    /** Whether the digest has to be reset, because an exception has interrupted its use. */
    private boolean isOpen;

    private Sha256() {}

    /** An empty digest for the calling thread, which must finish it before the next call. */
    static Sha256 start() {
        Sha256 own = OF_THREAD.get();
        Provider loaded = own.isNative ? null : CorrettoProvider.loaded();
        if (loaded != null) {
            own.digest = create(loaded);
            own.isNative = true;
        }
        if (own.isOpen) {
            own.digest.reset();
        }
        own.isOpen = true;
        own.count = 0;
        return own;
    }

    /** Adds the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    void add(byte[] bytes, int from, int to) {
        int length = to - from;
        if (length > GATHERED_MAX - count) {
            digest.update(gathered, 0, count);
            count = 0;
        }
        if (length > GATHERED_MAX) {
            digest.update(bytes, from, length);
        } else {
            System.arraycopy(bytes, from, gathered, count, length);
            count += length;
        }
    }

    void add(Hash part) {
        if (Hash.SIZE > GATHERED_MAX - count) {
            digest.update(gathered, 0, count);
            count = 0;
        }
        part.bytes().copyTo(gathered, count);
        count += Hash.SIZE;
    }

    Hash hash() {
        byte[] hash = new byte[Hash.SIZE];
        end(hash, 0);
        return new Hash(Bytes.wrap(hash));
    }

    /** Writes the hash into an array, after which the digest is empty again. */
    void end(byte[] out, int at) {
        end(gathered, count, out, at);
    }

    /** Writes the hash of a whole input into an array; the digest must be empty, and can be used like this again. */
    void hashInto(byte[] input, byte[] out, int at) {
        isOpen = true;
        end(input, input.length, out, at);
    }

    private void end(byte[] last, int length, byte[] out, int at) {
        try {
            digest.update(last, 0, length);
            digest.digest(out, at, Hash.SIZE);
        } catch (DigestException e) {
            throw new InvariantBroken("no room for a hash: " + e.getMessage());
        }
        isOpen = false;
    }

    static MessageDigest create(@Nullable Provider provider) {
        try {
            return provider == null
                    ? MessageDigest.getInstance(ALGORITHM)
                    : MessageDigest.getInstance(ALGORITHM, provider);
        } catch (NoSuchAlgorithmException e) {
            throw new InvariantBroken("this Java runtime lacks SHA-256: " + e.getMessage());
        }
    }
}
