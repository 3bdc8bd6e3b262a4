package org.kindling.protocol.crypto;

/**
 * The result of {@link SignatureRule}: accepted, or the first reason for refusal.
 *
 * <p>The constants are in the order of the checks. Rationale: the reason is part of the verdict and must not depend on
 * the provider.
 */
public enum Verdict {
    /** The signature is valid. */
    ACCEPTED,
    /** The key does not have 32 bytes, or the signature does not have 64. */
    WRONG_LENGTH,
    /** The y coordinate of R is not reduced modulo p, or x is a negative zero. */
    NONCE_NOT_CANONICAL,
    /** R is the identity, which no honest signer produces. */
    NONCE_IS_IDENTITY,
    /** S is not below the group order. */
    SCALAR_TOO_LARGE,
    /** The y coordinate of A is not reduced modulo p, or x is a negative zero. */
    KEY_NOT_CANONICAL,
    /** A is the identity: signatures by it need no private key. */
    KEY_IS_IDENTITY,
    /** A has order 2, 4 or 8. */
    KEY_OF_SMALL_ORDER,
    /** A is not a point of the curve. */
    KEY_NOT_ON_CURVE,
    /** A has a component of small order. */
    KEY_NOT_PRIME_ORDER,
    /** Key and signature are well-formed, but S·B is not R + k·A: another key, message or signature. */
    EQUATION_FAILS;

    public boolean isAccepted() {
        return this == ACCEPTED;
    }
}
