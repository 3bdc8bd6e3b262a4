package org.kindling.protocol.crypto;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;

/**
 * The single entry point for verifying signatures. Part of the consensus rules: every peer must reach the same verdict.
 *
 * <p>A signature (R, S) by key A is accepted if it has 64 bytes, R and A are canonical, R is not the identity, S is
 * below the group order L, A lies in the prime-order subgroup and is not the identity, and S·B = R + k·A holds without
 * multiplying by the cofactor (RFC 8032 §5.1.7, restricted as in "Taming the many EdDSAs", Chalkias 2020).
 *
 * <p>Rationale: libraries implement the same RFC and still disagree on hundreds of crafted signatures, and their
 * verdicts change between versions; each such signature could split the chain. This class refuses every disputed input
 * in a fixed order before it calls a {@link SignatureProvider}, so that verdicts, names included, are identical with
 * every provider. A golden file pins them.
 *
 * <p>Thread-safe.
 */
public final class SignatureRule {
    /** The number of cached valid keys: enough for a busy network, in a few megabytes. */
    private static final int KEYS_MAX = 8_192;

    private final SignatureProvider provider;
    private final RecentKeys keys;
    private final LongAdder checks = new LongAdder();

    /** Whether the equation holds, by key, signature and message; null unless {@link #rememberVerdicts} was called. */
    private volatile @Nullable Map<Bytes, Boolean> verdicts;

    SignatureRule(SignatureProvider provider, int keysMax) {
        this.provider = provider;
        this.keys = new RecentKeys(keysMax);
    }

    /** The rule, computed by this provider. */
    public static SignatureRule using(SignatureProvider provider) {
        return new SignatureRule(provider, KEYS_MAX);
    }

    /** The rule, computed by the fastest available provider; one shared instance, so that each key is checked once. */
    public static SignatureRule best() {
        return Shared.BEST;
    }

    /** All available providers, fastest first; Bouncy Castle is always the last. */
    public static List<SignatureProvider> available() {
        return Shared.AVAILABLE;
    }

    /** Whether any signature by this key can be valid. */
    public static boolean isUsable(PublicKey key) {
        return KeyShape.judge(key.toArray()).isAccepted();
    }

    /**
     * Remembers so many of the latest verdicts from now on, which changes none of them. For simulations, in which all
     * peers check the same signatures.
     */
    public void rememberVerdicts(int most) {
        verdicts = Collections.synchronizedMap(new BoundedMap<>(most));
    }

    /** The name of the provider that computes the equation. */
    public String providerName() {
        return provider.name();
    }

    /** How many signatures were checked so far, without those refused for their form. */
    public long checks() {
        return checks.sum();
    }

    /** Whether this is a valid signature over the 32 bytes of a hash. */
    public boolean accepts(PublicKey key, Hash digest, Signature signature) {
        return accepts(key, digest.toArray(), signature);
    }

    /** Whether this is a valid signature over a message. */
    public boolean accepts(PublicKey key, byte[] message, Signature signature) {
        return judge(key, message, signature.toArray()).isAccepted();
    }

    /** The verdict on arbitrary bytes; never throws. */
    public Verdict judge(byte[] key, byte[] message, byte[] signature) {
        return key.length == PublicKey.SIZE
                ? judge(new PublicKey(Bytes.of(key)), message, signature)
                : Verdict.WRONG_LENGTH;
    }

    private Verdict judge(PublicKey key, byte[] message, byte[] signature) {
        Verdict shape = SignatureShape.judge(signature);
        if (!shape.isAccepted()) {
            return shape;
        }
        KeyEquation equation = keys.find(key);
        if (equation == null) {
            Verdict verdict = KeyShape.judge(key.toArray());
            if (!verdict.isAccepted()) {
                return verdict;
            }
            equation = provider.equationOf(key);
            keys.remember(key, equation);
        }
        checks.increment();
        return holds(equation, key, message, signature) ? Verdict.ACCEPTED : Verdict.EQUATION_FAILS;
    }

    private boolean holds(KeyEquation equation, PublicKey key, byte[] message, byte[] signature) {
        Map<Bytes, Boolean> known = verdicts;
        if (known == null) {
            return equation.holds(message, signature);
        }
        // Key and signature have fixed lengths, so no other input gives the same bytes.
        Bytes input = Bytes.of(signature).concat(key.bytes()).concat(Bytes.of(message));
        Boolean holds = known.get(input);
        if (holds == null) {
            holds = equation.holds(message, signature);
            known.put(input, holds);
        }
        return holds;
    }

    /** Initialised on first use, because loading a native library takes time. */
    private static final class Shared {
        static final List<SignatureProvider> AVAILABLE = find();
        static final SignatureRule BEST = using(AVAILABLE.get(0));

        private static List<SignatureProvider> find() {
            List<SignatureProvider> found = new ArrayList<>();
            CorrettoProvider.load().ifPresent(found::add);
            found.add(new BouncyCastleProvider());
            return List.copyOf(found);
        }
    }

    /**
     * The part of the signature rule that depends on the key alone. It costs as much as a verification, so the result
     * is cached per key.
     */
    private static final class KeyShape {
        private KeyShape() {}

        /**
         * ACCEPTED for a canonical point of the prime-order subgroup other than the identity, else the first defect.
         */
        static Verdict judge(byte[] key) {
            if (key.length != PublicKey.SIZE) {
                return Verdict.WRONG_LENGTH;
            }
            if (!PointEncoding.isCanonical(key)) {
                return Verdict.KEY_NOT_CANONICAL;
            }
            if (PointEncoding.isIdentity(key)) {
                return Verdict.KEY_IS_IDENTITY;
            }
            if (PointEncoding.isOfSmallOrder(key)) {
                return Verdict.KEY_OF_SMALL_ORDER;
            }
            if (!Ed25519.validatePublicKeyPartial(key, 0)) {
                return Verdict.KEY_NOT_ON_CURVE;
            }
            return Ed25519.validatePublicKeyFull(key, 0) ? Verdict.ACCEPTED : Verdict.KEY_NOT_PRIME_ORDER;
        }
    }

    /** The part of the signature rule that depends only on the 64 bytes of R and S; cheap. */
    private static final class SignatureShape {
        /** The group order L = 2^252 + 27742317777372353535851937790883648493, little-endian. */
        private static final byte[] ORDER = Bytes.fromHex("edd3f55c1a631258d69cf7a2def9de14" + "00".repeat(15) + "10")
                .toArray();

        private SignatureShape() {}

        /** ACCEPTED, or the first defect of the encoding. */
        static Verdict judge(byte[] signature) {
            if (signature.length != Signature.SIZE) {
                return Verdict.WRONG_LENGTH;
            }
            byte[] nonce = Arrays.copyOf(signature, PublicKey.SIZE);
            if (!PointEncoding.isCanonical(nonce)) {
                return Verdict.NONCE_NOT_CANONICAL;
            }
            if (PointEncoding.isIdentity(nonce)) {
                return Verdict.NONCE_IS_IDENTITY;
            }
            return isBelowOrder(signature) ? Verdict.ACCEPTED : Verdict.SCALAR_TOO_LARGE;
        }

        private static boolean isBelowOrder(byte[] signature) {
            for (int at = ORDER.length - 1; at >= 0; at--) {
                int difference = (signature[PublicKey.SIZE + at] & 0xff) - (ORDER[at] & 0xff);
                if (difference != 0) {
                    return difference < 0;
                }
            }
            return false;
        }
    }

    /**
     * A cache of the equations of recently used keys. Thread-safe.
     *
     * <p>Two generations: a hit moves an entry into the young one; when that is full, the old one is dropped.
     * Rationale: almost as effective as LRU, and readers never block each other.
     */
    static final class RecentKeys {
        private final int generationSizeMax;
        private volatile Map<PublicKey, KeyEquation> young = new ConcurrentHashMap<>();
        private volatile Map<PublicKey, KeyEquation> old = new ConcurrentHashMap<>();

        /** A cache for {@code generationSizeMax} keys in use and at most as many older ones. */
        RecentKeys(int generationSizeMax) {
            this.generationSizeMax = generationSizeMax;
        }

        @Nullable
        KeyEquation find(PublicKey key) {
            KeyEquation equation = young.get(key);
            if (equation != null) {
                return equation;
            }
            equation = old.get(key);
            if (equation != null) {
                remember(key, equation);
            }
            return equation;
        }

        synchronized void remember(PublicKey key, KeyEquation equation) {
            if (young.size() >= generationSizeMax) {
                old = young;
                young = new ConcurrentHashMap<>();
            }
            young.put(key, equation);
        }

        /** The number of entries; a key in both generations counts twice. */
        int size() {
            return young.size() + old.size();
        }
    }
}
