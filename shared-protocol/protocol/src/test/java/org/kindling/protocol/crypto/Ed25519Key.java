package org.kindling.protocol.crypto;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.kindling.protocol.Bytes;

/**
 * An Ed25519 key with its secret scalar, which can also make signatures that RFC 8032 does not allow.
 *
 * @param prefix the secret from which nonces are derived
 */
record Ed25519Key(BigInteger scalar, EdwardsPoint point, Bytes prefix) {
    /** The key with this seed (RFC 8032 §5.1.5). */
    static Ed25519Key fromSeed(Bytes seed) {
        byte[] hash = sha512(seed.toArray());
        byte[] low = Arrays.copyOf(hash, 32);
        low[0] &= (byte) 0xf8;
        low[31] &= 0x7f;
        low[31] |= 0x40;
        BigInteger scalar = EdwardsPoint.littleEndian(low);
        return new Ed25519Key(
                scalar, EdwardsPoint.BASE.times(scalar), Bytes.of(hash).slice(32, 64));
    }

    /** The same scalar with a public key that has a component of small order. */
    Ed25519Key withComponent(EdwardsPoint small) {
        return new Ed25519Key(scalar, point.plus(small), prefix);
    }

    byte[] publicKey() {
        return point.encoded();
    }

    /** The signature that RFC 8032 §5.1.6 defines. */
    byte[] sign(byte[] message) {
        BigInteger nonce =
                EdwardsPoint.littleEndian(sha512(prefix.toArray(), message)).mod(EdwardsPoint.L);
        return sign(EdwardsPoint.BASE.times(nonce).encoded(), nonce, message);
    }

    /** A signature with this R and S = r + k·a mod L. */
    byte[] sign(byte[] noncePoint, BigInteger nonce, byte[] message) {
        return joined(
                noncePoint, EdwardsPoint.littleEndian(response(nonce, challenge(noncePoint, publicKey(), message))));
    }

    /** S = r + k·a mod L. */
    BigInteger response(BigInteger nonce, BigInteger challenge) {
        return nonce.add(challenge.multiply(scalar)).mod(EdwardsPoint.L);
    }

    /** k, the hash of R, A and the message modulo L. */
    static BigInteger challenge(byte[] noncePoint, byte[] publicKey, byte[] message) {
        return EdwardsPoint.littleEndian(sha512(noncePoint, publicKey, message)).mod(EdwardsPoint.L);
    }

    static byte[] joined(byte[] nonce, byte[] scalar) {
        return Bytes.of(nonce).concat(Bytes.of(scalar)).toArray();
    }

    private static byte[] sha512(byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-512");
            for (byte[] part : parts) {
                digest.update(part);
            }
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
