package org.kindling.protocol.crypto;

import static org.kindling.protocol.crypto.CraftedSignatures.KEY;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE;
import static org.kindling.protocol.crypto.CraftedSignatures.NONCE_POINT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * A signature on which verifiers disagree, because A or R has a component of small order or is not canonical (compare
 * "Taming the many EdDSAs", Chalkias 2020).
 *
 * @param acceptedBy a verifier that accepts it
 * @param refusedBy verifiers that refuse it
 */
record DisputedSignature(SignatureCase test, LenientVerifier acceptedBy, List<LenientVerifier> refusedBy) {
    private static final BigInteger EIGHT = BigInteger.valueOf(8);

    static List<DisputedSignature> all() {
        List<DisputedSignature> all = new ArrayList<>();
        List<EdwardsPoint> small = SmallOrderPoints.points();
        for (int multiple = 1; multiple < small.size(); multiple++) {
            EdwardsPoint component = small.get(multiple);
            all.addAll(withComponents("small-nonce", multiple, component, BigInteger.ZERO));
            all.addAll(withComponents("mixed-nonce", multiple, component, NONCE));
            all.add(withCofactorInScalar(multiple, component));
        }
        List<byte[]> encodings = SmallOrderPoints.encodings();
        for (int index = SmallOrderPoints.CANONICAL; index < encodings.size(); index++) {
            all.addAll(withNonCanonicalNonce(index, encodings.get(index)));
            all.addAll(withNonCanonicalKey(index, encodings.get(index)));
        }
        return all;
    }

    /**
     * A and R have the same component T of small order. Without the cofactor the equation holds only if (k+1)·T = 0.
     */
    private static List<DisputedSignature> withComponents(
            String kind, int multiple, EdwardsPoint component, BigInteger nonce) {
        Ed25519Key key = KEY.withComponent(component);
        byte[] point = EdwardsPoint.BASE.times(nonce).plus(component).encoded();
        byte[] cancelling = Messages.firstWhere(message -> cancels(key, point, message, multiple));
        byte[] remaining = Messages.firstWhere(message -> !cancels(key, point, message, multiple));
        String name = "mixed-key-" + kind + "-" + multiple;
        return List.of(
                of(name + "-cancelling", key, point, nonce, cancelling, LenientVerifier.COFACTORLESS),
                of(
                        name + "-cofactored-only",
                        key,
                        point,
                        nonce,
                        remaining,
                        LenientVerifier.COFACTORED,
                        LenientVerifier.COFACTORLESS));
    }

    private static boolean cancels(Ed25519Key key, byte[] point, byte[] message, int multiple) {
        BigInteger challenge = Ed25519Key.challenge(point, key.publicKey(), message);
        return isMultipleOfEight(challenge.add(BigInteger.ONE).multiply(BigInteger.valueOf(multiple)));
    }

    /** Only A has a component. 8·k = q·L + (8·k mod L), so the component remains unless q·L·T = 0. */
    private static DisputedSignature withCofactorInScalar(int multiple, EdwardsPoint component) {
        Ed25519Key key = KEY.withComponent(component);
        byte[] point = NONCE_POINT.encoded();
        byte[] message = Messages.firstWhere(candidate -> {
            BigInteger challenge = Ed25519Key.challenge(point, key.publicKey(), candidate);
            BigInteger quotient = challenge.multiply(EIGHT).divide(EdwardsPoint.L);
            return !isMultipleOfEight(quotient.multiply(BigInteger.valueOf(multiple)));
        });
        return of(
                "mixed-key-" + multiple + "-cofactor-in-scalar",
                key,
                point,
                NONCE,
                message,
                LenientVerifier.COFACTORED,
                LenientVerifier.COFACTOR_IN_SCALAR);
    }

    /** R = T in another encoding. A has the same component, and (k+1)·T = 0. */
    private static List<DisputedSignature> withNonCanonicalNonce(int index, byte[] encoding) {
        EdwardsPoint component = EdwardsPoint.decode(encoding).orElseThrow();
        Ed25519Key key = KEY.withComponent(component);
        return List.of(
                withNonce("as-received", index, key, encoding, encoding, LenientVerifier.COFACTORLESS),
                withNonce("reencoded", index, key, encoding, component.encoded(), LenientVerifier.REENCODING));
    }

    private static DisputedSignature withNonce(
            String kind, int index, Ed25519Key key, byte[] encoding, byte[] hashed, LenientVerifier acceptedBy) {
        byte[] message = Messages.firstWhere(candidate -> cancels(key, hashed, candidate, 1));
        BigInteger scalar = key.response(BigInteger.ZERO, Ed25519Key.challenge(hashed, key.publicKey(), message));
        byte[] signature = Ed25519Key.joined(encoding, EdwardsPoint.littleEndian(scalar));
        LenientVerifier other =
                acceptedBy == LenientVerifier.REENCODING ? LenientVerifier.COFACTORLESS : LenientVerifier.REENCODING;
        return new DisputedSignature(
                SignatureCase.of(
                        "disputed-non-canonical-nonce-" + index + "-" + kind, key.publicKey(), message, signature),
                acceptedBy,
                List.of(other));
    }

    /** A = T in another encoding, and k·T = 0, so that S·B = R holds without a secret. */
    private static List<DisputedSignature> withNonCanonicalKey(int index, byte[] encoding) {
        byte[] canonical = EdwardsPoint.decode(encoding).orElseThrow().encoded();
        return List.of(
                withKey("as-received", index, encoding, encoding, LenientVerifier.COFACTORLESS),
                withKey("reencoded", index, encoding, canonical, LenientVerifier.REENCODING));
    }

    private static DisputedSignature withKey(
            String kind, int index, byte[] encoding, byte[] hashed, LenientVerifier acceptedBy) {
        byte[] point = NONCE_POINT.encoded();
        byte[] message =
                Messages.firstWhere(candidate -> isMultipleOfEight(Ed25519Key.challenge(point, hashed, candidate)));
        byte[] signature = Ed25519Key.joined(point, EdwardsPoint.littleEndian(NONCE));
        return new DisputedSignature(
                SignatureCase.of("disputed-non-canonical-key-" + index + "-" + kind, encoding, message, signature),
                acceptedBy,
                List.of());
    }

    private static boolean isMultipleOfEight(BigInteger number) {
        return number.mod(EIGHT).signum() == 0;
    }

    private static DisputedSignature of(
            String name,
            Ed25519Key key,
            byte[] point,
            BigInteger nonce,
            byte[] message,
            LenientVerifier acceptedBy,
            LenientVerifier... refusedBy) {
        byte[] signature = key.sign(point, nonce, message);
        return new DisputedSignature(
                SignatureCase.of("disputed-" + name, key.publicKey(), message, signature),
                acceptedBy,
                List.of(refusedBy));
    }
}
