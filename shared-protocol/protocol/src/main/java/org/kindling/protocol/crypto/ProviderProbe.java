package org.kindling.protocol.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.kindling.protocol.Bytes;

/**
 * A service of a provider, with a trial of the calls that Kindling and TLS make.
 *
 * <p>Rationale: a provider may list a service and still refuse it, such as a cipher in a JVM that requires signed
 * providers. Java turns to the next provider only if the first call fails, not a later one.
 */
enum ProviderProbe {
    SHA_256,
    ED25519,
    AES_GCM,
    EC_KEYS,
    ECDSA,
    ECDH;

    /** Whether the provider completes the trial with the right result. */
    boolean passes(Provider provider) {
        try {
            return switch (this) {
                case SHA_256 -> hashes(provider);
                case ED25519 -> verifies(provider);
                case AES_GCM -> encrypts(provider);
                case EC_KEYS -> keyPair(provider).getPublic() instanceof java.security.interfaces.ECPublicKey;
                case ECDSA -> signs(provider);
                case ECDH -> agrees(provider);
            };
        } catch (GeneralSecurityException | RuntimeException | LinkageError refused) {
            return false;
        }
    }

    /** The hash of the empty message. */
    private static boolean hashes(Provider provider) throws GeneralSecurityException {
        return Arrays.equals(
                MessageDigest.getInstance("SHA-256", provider).digest(),
                bytes("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"));
    }

    /** RFC 8032 §7.1, test 2. */
    private static boolean verifies(Provider provider) {
        PublicKey key =
                new PublicKey(Bytes.fromHex("3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"));
        byte[] signature = bytes("92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
                + "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00");
        KeyEquation equation = new CorrettoProvider(provider).equationOf(key);
        return equation.holds(bytes("72"), signature) && !equation.holds(bytes("73"), signature);
    }

    /** Test case 2 of the specification of GCM (McGrew and Viega), in place as in TLS. */
    private static boolean encrypts(Provider provider) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
        SecretKeySpec key = new SecretKeySpec(new byte[16], "AES");
        GCMParameterSpec nonce = new GCMParameterSpec(128, new byte[12]);
        byte[] text = new byte[32];
        cipher.init(Cipher.ENCRYPT_MODE, key, nonce);
        cipher.updateAAD(new byte[0]);
        cipher.doFinal(ByteBuffer.wrap(text, 0, 16), ByteBuffer.wrap(text));
        cipher.init(Cipher.DECRYPT_MODE, key, nonce);
        return Arrays.equals(text, bytes("0388dace60b6a392f328c2b971b2fe78ab6e47d42cec13bdf53a67b21257bddf"))
                && Arrays.equals(cipher.doFinal(text), new byte[16]);
    }

    private static boolean signs(Provider provider) throws GeneralSecurityException {
        java.security.KeyPair key = keyPair(provider);
        java.security.Signature signer = java.security.Signature.getInstance("SHA256withECDSA", provider);
        signer.initSign(key.getPrivate());
        byte[] signature = signer.sign();
        signer.initVerify(key.getPublic());
        return signer.verify(signature);
    }

    /** Only the raw secret is needed; {@link NativeKeyAgreement} names it. */
    private static boolean agrees(Provider provider) throws GeneralSecurityException {
        java.security.KeyPair one = keyPair(provider);
        java.security.KeyPair other = keyPair(provider);
        return Arrays.equals(secret(provider, one, other), secret(provider, other, one));
    }

    private static byte[] secret(Provider provider, java.security.KeyPair own, java.security.KeyPair other)
            throws GeneralSecurityException {
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH", provider);
        agreement.init(own.getPrivate());
        agreement.doPhase(other.getPublic(), true);
        return agreement.generateSecret();
    }

    private static java.security.KeyPair keyPair(Provider provider) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] bytes(String hex) {
        return Bytes.fromHex(hex).toArray();
    }
}
