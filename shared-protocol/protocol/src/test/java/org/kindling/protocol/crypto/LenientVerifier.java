package org.kindling.protocol.crypto;

import java.math.BigInteger;

/**
 * Verifiers that check only the equation, as some libraries do. They accept points of any order and in any encoding.
 *
 * <p>A case that one of them accepts and {@link SignatureRule} refuses could split a chain.
 */
enum LenientVerifier {
    /** S·B = R + k·A. */
    COFACTORLESS,
    /** S·B = R + k·A, where k is the hash of the canonical encodings of R and A instead of the received bytes. */
    REENCODING,
    /** 8·S·B = 8·R + 8·k·A. */
    COFACTORED,
    /** 8·S·B = 8·R + (8·k mod L)·A, which differs if A has a component of small order. */
    COFACTOR_IN_SCALAR;

    private static final BigInteger COFACTOR = BigInteger.valueOf(8);

    boolean accepts(SignatureCase test) {
        byte[] encodedNonce = test.signature().slice(0, 32).toArray();
        byte[] encodedKey = test.key().toArray();
        EdwardsPoint nonce = EdwardsPoint.decode(encodedNonce).orElseThrow();
        EdwardsPoint key = EdwardsPoint.decode(encodedKey).orElseThrow();
        BigInteger scalar =
                EdwardsPoint.littleEndian(test.signature().slice(32, 64).toArray());
        byte[] message = test.message().toArray();
        BigInteger challenge = this == REENCODING
                ? Ed25519Key.challenge(nonce.encoded(), key.encoded(), message)
                : Ed25519Key.challenge(encodedNonce, encodedKey, message);
        return switch (this) {
            case COFACTORLESS, REENCODING -> EdwardsPoint.BASE.times(scalar).equals(nonce.plus(key.times(challenge)));
            case COFACTORED -> holds(scalar, nonce, key, challenge.multiply(COFACTOR));
            case COFACTOR_IN_SCALAR ->
                holds(scalar, nonce, key, challenge.multiply(COFACTOR).mod(EdwardsPoint.L));
        };
    }

    private static boolean holds(BigInteger scalar, EdwardsPoint nonce, EdwardsPoint key, BigInteger factor) {
        EdwardsPoint left = EdwardsPoint.BASE.times(scalar.multiply(COFACTOR));
        return left.equals(nonce.times(COFACTOR).plus(key.times(factor)));
    }
}
