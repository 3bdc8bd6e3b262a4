package org.kindling.protocol.crypto;

/**
 * A library that computes the Ed25519 verification equation.
 *
 * <p>Libraries differ in speed and in their verdicts on malformed signatures. {@link SignatureRule} therefore calls
 * them for the equation only, after it has refused every input on which they differ. Other code may call them directly
 * for benchmarks, never to accept a signature.
 */
public sealed interface SignatureProvider permits BouncyCastleProvider, CorrettoProvider {
    /** A short lower-case name, for logs and benchmarks. */
    String name();

    /**
     * Prepares the equation of a key, which must be a point of the prime-order subgroup. The result may be cached and
     * shared.
     */
    KeyEquation equationOf(PublicKey key);
}
