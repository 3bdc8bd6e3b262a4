package org.kindling.protocol.crypto;

import static org.kindling.protocol.crypto.CraftedSignatures.KEY;
import static org.kindling.protocol.crypto.CraftedSignatures.MESSAGE;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE_POINT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Bytes;

/** Signatures with changed, special, missing or additional bytes. */
final class MalformedSignatures {
    private static final int BITS = 256;

    private final List<SignatureCase> cases = new ArrayList<>();

    private MalformedSignatures() {}

    static List<SignatureCase> all() {
        MalformedSignatures malformed = new MalformedSignatures();
        malformed.specialValues();
        malformed.changedNonces();
        malformed.scalarsWithOtherHighBits();
        malformed.additionalBytes();
        malformed.missingZeroBytes();
        return malformed.cases;
    }

    private void specialValues() {
        Map<String, BigInteger> nonces = new LinkedHashMap<>();
        nonces.put("zero", BigInteger.ZERO);
        nonces.put("one", BigInteger.ONE);
        nonces.put("order", EdwardsPoint.L);
        nonces.put("prime", EdwardsPoint.P);
        Map<String, BigInteger> scalars = new LinkedHashMap<>(nonces);
        scalars.put("order-minus-one", EdwardsPoint.L.subtract(BigInteger.ONE));
        nonces.forEach((nonceName, nonce) -> scalars.forEach((scalarName, scalar) -> add(
                "nonce-" + nonceName + "-scalar-" + scalarName,
                Ed25519Key.joined(EdwardsPoint.littleEndian(nonce), EdwardsPoint.littleEndian(scalar)))));
    }

    /** S matches the changed R, so that S·B − k·A is the original one: a partial comparison of R would accept it. */
    private void changedNonces() {
        BigInteger encoded = EdwardsPoint.littleEndian(NONCE_POINT.encoded());
        BigInteger ones = BigInteger.ONE.shiftLeft(BITS).subtract(BigInteger.ONE);
        for (int bit = 0; bit < BITS; bit++) {
            addWithNonce("nonce-bit-" + bit + "-flipped", encoded.flipBit(bit));
        }
        addWithNonce("nonce-all-bits-flipped", encoded.xor(ones));
        addWithNonce("nonce-replaced-by-zeros", BigInteger.ZERO);
        addWithNonce("nonce-replaced-by-ones", ones);
    }

    private void scalarsWithOtherHighBits() {
        byte[] point = NONCE_POINT.encoded();
        BigInteger scalar = KEY.response(NONCE, Ed25519Key.challenge(point, KEY.publicKey(), MESSAGE));
        for (int bit = 253; bit < BITS; bit++) {
            add("scalar-bit-" + bit + "-set", Ed25519Key.joined(point, EdwardsPoint.littleEndian(scalar.setBit(bit))));
        }
        add("scalar-plus-prime", Ed25519Key.joined(point, EdwardsPoint.littleEndian(scalar.add(EdwardsPoint.P))));
        byte[] message = ValidSignatures.messageFor(candidate -> candidate.bitLength() <= 240);
        BigInteger small = KEY.response(NONCE, Ed25519Key.challenge(point, KEY.publicKey(), message));
        byte[] signature = Ed25519Key.joined(point, EdwardsPoint.littleEndian(small.add(EdwardsPoint.L)));
        add("scalar-just-above-order", message, signature);
    }

    private void additionalBytes() {
        Bytes valid = Bytes.of(KEY.sign(NONCE_POINT.encoded(), NONCE, MESSAGE));
        Bytes zero = Bytes.of((byte) 0);
        add("two-bytes-missing", valid.slice(0, 62).toArray());
        add("two-bytes-appended", valid.concat(zero).concat(zero).toArray());
        add("key-appended", valid.concat(Bytes.of(KEY.publicKey())).toArray());
        add("zero-prepended", zero.concat(valid).toArray());
        add(
                "zero-before-scalar",
                valid.slice(0, 32).concat(zero).concat(valid.slice(32, 64)).toArray());
    }

    /** Signatures from which a variable-length encoding of numbers would drop a byte. */
    private void missingZeroBytes() {
        BigInteger nonce = NONCE;
        EdwardsPoint point = NONCE_POINT;
        while (point.encoded()[0] != 0) {
            nonce = nonce.add(BigInteger.ONE);
            point = point.plus(EdwardsPoint.BASE);
        }
        Bytes leading = Bytes.of(KEY.sign(point.encoded(), nonce, MESSAGE));
        add("leading-zero-missing", leading.slice(1, 64).toArray());
        while (point.encoded()[31] != 0) {
            nonce = nonce.add(BigInteger.ONE);
            point = point.plus(EdwardsPoint.BASE);
        }
        Bytes middle = Bytes.of(KEY.sign(point.encoded(), nonce, MESSAGE));
        add(
                "last-zero-of-nonce-missing",
                middle.slice(0, 31).concat(middle.slice(32, 64)).toArray());
        byte[] message = ValidSignatures.messageFor(scalar -> scalar.bitLength() <= 248);
        Bytes trailing = Bytes.of(KEY.sign(NONCE_POINT.encoded(), NONCE, message));
        add("trailing-zero-missing", message, trailing.slice(0, 63).toArray());
        byte last = NONCE_POINT.encoded()[31];
        byte[] overlapping = ValidSignatures.messageFor(scalar -> scalar.byteValue() == last);
        Bytes shared = Bytes.of(KEY.sign(NONCE_POINT.encoded(), NONCE, overlapping));
        add(
                "nonce-and-scalar-overlapping",
                overlapping,
                shared.slice(0, 32).concat(shared.slice(33, 64)).toArray());
    }

    private void addWithNonce(String name, BigInteger nonce) {
        add(name, KEY.sign(EdwardsPoint.littleEndian(nonce), NONCE, MESSAGE));
    }

    private void add(String name, byte[] signature) {
        add(name, MESSAGE, signature);
    }

    private void add(String name, byte[] message, byte[] signature) {
        cases.add(SignatureCase.of("malformed-" + name, KEY.publicKey(), message, signature));
    }
}
