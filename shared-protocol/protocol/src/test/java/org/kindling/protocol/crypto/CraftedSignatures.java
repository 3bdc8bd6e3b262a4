package org.kindling.protocol.crypto;

import static org.kindling.protocol.crypto.Ed25519Key.joined;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.kindling.protocol.Bytes;

/** Signatures by unusual keys, with an unusual R or with an S out of range, on which libraries differ. */
final class CraftedSignatures {
    static final byte[] MESSAGE = "kindling".getBytes(StandardCharsets.US_ASCII);
    static final Ed25519Key KEY = Ed25519Key.fromSeed(Bytes.fromHex("07".repeat(32)));
    static final BigInteger NONCE = BigInteger.valueOf(1_234_567_891_011L);
    static final EdwardsPoint NONCE_POINT = EdwardsPoint.BASE.times(NONCE);

    private final List<SignatureCase> cases = new ArrayList<>();

    private CraftedSignatures() {}

    static List<SignatureCase> all() {
        CraftedSignatures crafted = new CraftedSignatures();
        crafted.validSignature();
        crafted.smallKeysAndNonces();
        crafted.validKeyAndSmallNonces();
        crafted.pointsWithSmallComponents();
        crafted.unreducedCoordinates();
        crafted.lowCoordinates();
        crafted.scalars();
        crafted.lengths();
        return crafted.cases;
    }

    private void validSignature() {
        byte[] valid = KEY.sign(NONCE_POINT.encoded(), NONCE, MESSAGE);
        add("honest", KEY.publicKey(), valid);
        cases.add(SignatureCase.of("honest-other-message", KEY.publicKey(), new byte[0], valid));
        byte[] identity = EdwardsPoint.IDENTITY.encoded();
        add("honest-key-nonce-is-identity", KEY.publicKey(), KEY.sign(identity, BigInteger.ZERO, MESSAGE));
    }

    /** S = 0: with A and R of small order the cofactored equation always holds. */
    private void smallKeysAndNonces() {
        List<byte[]> points = SmallOrderPoints.encodings();
        for (int key = 0; key < points.size(); key++) {
            for (int nonce = 0; nonce < points.size(); nonce++) {
                byte[] signature = joined(points.get(nonce), new byte[32]);
                add("small-key-" + key + "-small-nonce-" + nonce, points.get(key), signature);
            }
        }
        for (int key = 0; key < points.size(); key++) {
            byte[] noncePoint = NONCE_POINT.encoded();
            add("small-key-" + key, points.get(key), joined(noncePoint, EdwardsPoint.littleEndian(NONCE)));
        }
    }

    private void validKeyAndSmallNonces() {
        List<byte[]> points = SmallOrderPoints.encodings();
        for (int nonce = 0; nonce < points.size(); nonce++) {
            byte[] signature = KEY.sign(points.get(nonce), BigInteger.ZERO, MESSAGE);
            add("honest-key-small-nonce-" + nonce, KEY.publicKey(), signature);
        }
    }

    /** The cofactored equation holds for all of these; the other one only if the components cancel out. */
    private void pointsWithSmallComponents() {
        List<EdwardsPoint> small = SmallOrderPoints.points();
        for (int multiple = 1; multiple < small.size(); multiple++) {
            byte[] mixedNonce = NONCE_POINT.plus(small.get(multiple)).encoded();
            Ed25519Key mixedKey = KEY.withComponent(small.get(multiple));
            add("mixed-nonce-" + multiple, KEY.publicKey(), KEY.sign(mixedNonce, NONCE, MESSAGE));
            byte[] plain = mixedKey.sign(NONCE_POINT.encoded(), NONCE, MESSAGE);
            add("mixed-key-" + multiple, mixedKey.publicKey(), plain);
            add("mixed-key-and-nonce-" + multiple, mixedKey.publicKey(), mixedKey.sign(mixedNonce, NONCE, MESSAGE));
        }
    }

    /** The 255-bit numbers p to p + 18 are congruent to 0 to 18. */
    private void unreducedCoordinates() {
        for (int offset = 0; offset < 19; offset++) {
            BigInteger y = EdwardsPoint.P.add(BigInteger.valueOf(offset));
            byte[] point = EdwardsPoint.littleEndian(y);
            add("unreduced-key-" + offset, point, joined(NONCE_POINT.encoded(), new byte[32]));
            byte[] signature = KEY.sign(point, BigInteger.ZERO, MESSAGE);
            add("unreduced-nonce-" + offset, KEY.publicKey(), signature);
        }
    }

    /** About half of these are on the curve, and most of those have a component of small order. */
    private void lowCoordinates() {
        for (int y = 0; y < 32; y++) {
            byte[] point = EdwardsPoint.littleEndian(BigInteger.valueOf(y));
            add("coordinate-key-" + y, point, joined(NONCE_POINT.encoded(), EdwardsPoint.littleEndian(NONCE)));
            byte[] signature = KEY.sign(point, BigInteger.ZERO, MESSAGE);
            add("coordinate-nonce-" + y, KEY.publicKey(), signature);
        }
    }

    private void scalars() {
        byte[] nonce = NONCE_POINT.encoded();
        byte[] valid = KEY.sign(nonce, NONCE, MESSAGE);
        BigInteger s = EdwardsPoint.littleEndian(Bytes.of(valid).slice(32, 64).toArray());
        for (int multiple = 1; multiple < 16; multiple++) {
            scalar("plus-" + multiple + "-orders", s.add(EdwardsPoint.L.multiply(BigInteger.valueOf(multiple))));
        }
        scalar("zero", BigInteger.ZERO);
        scalar("order-minus-one", EdwardsPoint.L.subtract(BigInteger.ONE));
        scalar("order", EdwardsPoint.L);
        scalar("largest", BigInteger.TWO.pow(256).subtract(BigInteger.ONE));
        scalar("negated", EdwardsPoint.L.subtract(s));
    }

    private void scalar(String name, BigInteger scalar) {
        byte[] signature = joined(NONCE_POINT.encoded(), EdwardsPoint.littleEndian(scalar));
        add("scalar-" + name, KEY.publicKey(), signature);
    }

    private void lengths() {
        byte[] valid = KEY.sign(NONCE_POINT.encoded(), NONCE, MESSAGE);
        for (int length : new int[] {0, 32, 63, 65, 128}) {
            add("signature-of-" + length, KEY.publicKey(), Arrays.copyOf(valid, length));
        }
        for (int length : new int[] {0, 31, 33}) {
            add("key-of-" + length, Arrays.copyOf(KEY.publicKey(), length), valid);
        }
    }

    private void add(String name, byte[] key, byte[] signature) {
        cases.add(SignatureCase.of("crafted-" + name, key, MESSAGE, signature));
    }
}
