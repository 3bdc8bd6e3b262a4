package org.kindling.protocol.crypto;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.Map;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * An Ed25519 private key and its public key (RFC 8032 §5.1).
 *
 * <p>Signatures are deterministic: the same key and message always give the same signature.
 */
public final class KeyPair {
    /** The length of a seed, in bytes. */
    public static final int SEED_SIZE = 32;

    private final byte[] seed;
    private final PublicKey publicKey;

    /** By digest; null unless made by {@link #remembering}. */
    private final @Nullable Map<Hash, Signature> signatures;

    private KeyPair(byte[] seed, @Nullable Map<Hash, Signature> signatures) {
        byte[] encoded = new byte[PublicKey.SIZE];
        Ed25519.generatePublicKey(seed, 0, encoded, 0);
        this.seed = seed;
        this.signatures = signatures;
        this.publicKey = new PublicKey(Bytes.wrap(encoded));
    }

    /** A new key pair from 32 bytes of the given random generator. */
    public static KeyPair generate(SecureRandom random) {
        byte[] seed = new byte[SEED_SIZE];
        random.nextBytes(seed);
        return new KeyPair(seed, null);
    }

    /** The key pair with this 32-byte seed (RFC 8032 §5.1.5). */
    public static KeyPair fromSeed(Bytes seed) {
        Check.argument(seed.size() == SEED_SIZE, "a seed has %s bytes, not %s", SEED_SIZE, seed.size());
        return new KeyPair(seed.toArray(), null);
    }

    /** The same pair, which remembers its signatures of so many hashes. For simulations, whose runs begin alike. */
    public KeyPair remembering(int most) {
        return new KeyPair(seed, Collections.synchronizedMap(new BoundedMap<>(most)));
    }

    public PublicKey publicKey() {
        return publicKey;
    }

    /** The private key, for storage. */
    public Bytes seed() {
        return Bytes.of(seed);
    }

    /** Signs the 32 bytes of a hash. */
    public Signature sign(Hash digest) {
        if (signatures == null) {
            return sign(digest.toArray());
        }
        Signature signature = signatures.get(digest);
        if (signature == null) {
            signature = sign(digest.toArray());
            signatures.put(digest, signature);
        }
        return signature;
    }

    /** Signs a message as it is (pure Ed25519, neither context nor prehash). */
    public Signature sign(byte[] message) {
        byte[] signature = new byte[Signature.SIZE];
        Ed25519.sign(seed, 0, publicKey.toArray(), 0, message, 0, message.length, signature, 0);
        return new Signature(Bytes.wrap(signature));
    }

    /** The public key only; the private key never appears in a log. */
    @Override
    public String toString() {
        return "KeyPair[" + publicKey + "]";
    }
}
