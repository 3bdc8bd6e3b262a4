package org.kindling.protocol.crypto;

/** The verification equation of one public key, prepared for many messages. Thread-safe. */
public interface KeyEquation {
    /**
     * Whether S·B = R + k·A, without multiplying by the cofactor (RFC 8032 §5.1.7).
     *
     * @param signature 64 bytes: a canonical R that is not the identity, and S below the group order
     */
    boolean holds(byte[] message, byte[] signature);
}
