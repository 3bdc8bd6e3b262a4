package org.kindling.protocol.crypto;

import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.kindling.protocol.Check;

/**
 * Bouncy Castle: pure Java, always available.
 *
 * <p>Since 1.74 its equation is the cofactored one, which also holds if R is off by a point of small order. The order
 * of R is therefore checked as well once the equation holds: with A and R in the prime-order subgroup both equations
 * are equivalent.
 */
final class BouncyCastleProvider implements SignatureProvider {
    @Override
    public String name() {
        return "bouncycastle";
    }

    @Override
    public KeyEquation equationOf(PublicKey key) {
        Ed25519.PublicPoint point = Ed25519.validatePublicKeyPartialExport(key.toArray(), 0);
        Check.invariant(point != null, "key %s was not checked before its equation was prepared", key);
        return (message, signature) -> Ed25519.verify(signature, 0, point, message, 0, message.length)
                && Ed25519.validatePublicKeyFull(signature, 0);
    }
}
