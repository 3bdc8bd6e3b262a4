package org.kindling.protocol.crypto;

import static org.kindling.protocol.crypto.CraftedSignatures.KEY;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE_POINT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.kindling.protocol.Bytes;

/** Valid signatures over messages of many lengths, and with scalars at which arithmetic with limbs can overflow. */
final class ValidSignatures {
    /** Around the block boundaries of SHA-512, which hashes 64 bytes before the message. */
    static final List<Integer> LENGTHS = List.of(0, 1, 2, 3, 16, 32, 47, 48, 63, 64, 65, 127, 128, 175, 176, 1023);

    private static final int LIMB_BITS = 21;
    private static final int LIMBS = 12;
    private static final BigInteger LOW_BITS = BigInteger.valueOf(0xfff);
    private static final int DISTANCE_BITS = 240;

    private ValidSignatures() {}

    static List<SignatureCase> all() {
        List<SignatureCase> cases = new ArrayList<>();
        for (int length : LENGTHS) {
            Ed25519Key key = Ed25519Key.fromSeed(seed(length));
            byte[] message = message(length);
            cases.add(SignatureCase.of("valid-message-of-" + length, key.publicKey(), message, key.sign(message)));
        }
        for (int limb = 0; limb < LIMBS; limb++) {
            int shift = LIMB_BITS * limb;
            cases.add(withScalar(
                    "limb-" + limb + "-zeros",
                    s -> s.shiftRight(shift).and(LOW_BITS).signum() == 0));
            cases.add(withScalar(
                    "limb-" + limb + "-ones",
                    s -> s.shiftRight(shift).and(LOW_BITS).equals(LOW_BITS)));
        }
        cases.add(withScalar("just-below-order", s -> EdwardsPoint.L.subtract(s).bitLength() <= DISTANCE_BITS));
        return cases;
    }

    static Bytes seed(int number) {
        return Hash.sha256(new byte[] {(byte) (number >> 8), (byte) number}).bytes();
    }

    static byte[] message(int length) {
        byte[] message = new byte[length];
        for (int at = 0; at < length; at++) {
            message[at] = (byte) at;
        }
        return message;
    }

    /** A message whose signature by {@link CraftedSignatures#KEY} has such an S. */
    static byte[] messageFor(Predicate<BigInteger> scalar) {
        byte[] point = NONCE_POINT.encoded();
        byte[] publicKey = KEY.publicKey();
        return Messages.firstWhere(
                message -> scalar.test(KEY.response(NONCE, Ed25519Key.challenge(point, publicKey, message))));
    }

    private static SignatureCase withScalar(String name, Predicate<BigInteger> scalar) {
        byte[] message = messageFor(scalar);
        byte[] signature = KEY.sign(NONCE_POINT.encoded(), NONCE, message);
        return SignatureCase.of("valid-scalar-" + name, KEY.publicKey(), message, signature);
    }
}
