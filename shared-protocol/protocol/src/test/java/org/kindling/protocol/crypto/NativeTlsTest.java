package org.kindling.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.spec.ECGenParameterSpec;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NativeTlsTest {
    private static final byte[] MESSAGE = new byte[1_000];

    @Test
    void theCipherOfTlsGivesTheSameBytesAsTheOneOfTheJvm() throws GeneralSecurityException {
        Cipher ofTheJvm = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
        NativeTls.install();
        try {
            Cipher first = Cipher.getInstance("AES/GCM/NoPadding");

            assertThat(encrypted(first)).isEqualTo(encrypted(ofTheJvm));
            assertThat(first.getProvider().getName().equals("SunJCE"))
                    .as("the provider is native wherever signatures are")
                    .isEqualTo(SignatureRule.available().size() == 1);
            assertThat(Cipher.getInstance("AES/CBC/NoPadding").getProvider().getName())
                    .isEqualTo("SunJCE");
        } finally {
            Security.removeProvider("KindlingTls");
        }
    }

    @Test
    void theJvmAcceptsTheSignaturesAndTheOtherWayRound() throws GeneralSecurityException {
        java.security.KeyPair key = keyPair(KeyPairGenerator.getInstance("EC"));
        java.security.Signature ofTheJvm = java.security.Signature.getInstance("SHA256withECDSA", "SunEC");
        NativeTls.install();
        try {
            java.security.Signature first = java.security.Signature.getInstance("SHA256withECDSA");

            assertThat(accepts(ofTheJvm, key.getPublic(), signed(first, key.getPrivate())))
                    .isTrue();
            assertThat(accepts(first, key.getPublic(), signed(ofTheJvm, key.getPrivate())))
                    .isTrue();
            assertThat(first.getProvider().getName().equals("SunEC"))
                    .as("the provider is native wherever signatures are")
                    .isEqualTo(SignatureRule.available().size() == 1);
        } finally {
            Security.removeProvider("KindlingTls");
        }
    }

    @Test
    void bothSidesOfAKeyAgreementGetTheSameSecretAsFromTheJvm() throws GeneralSecurityException {
        java.security.KeyPair keyOfTheJvm = keyPair(KeyPairGenerator.getInstance("EC", "SunEC"));
        KeyAgreement ofTheJvm = KeyAgreement.getInstance("ECDH", "SunEC");
        NativeTls.install();
        try {
            java.security.KeyPair key = keyPair(KeyPairGenerator.getInstance("EC"));
            KeyAgreement first = KeyAgreement.getInstance("ECDH");

            assertThat(secret(first, key, keyOfTheJvm)).isEqualTo(secret(ofTheJvm, keyOfTheJvm, key));
            assertThat(first.getProvider().getName().equals("SunEC"))
                    .as("the provider is native wherever signatures are")
                    .isEqualTo(SignatureRule.available().size() == 1);
        } finally {
            Security.removeProvider("KindlingTls");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TlsPremasterSecret", "Generic"})
    void theKeyAgreementSuppliesTheSecretThatAnyVersionOfTlsAsksFor(String kind) throws GeneralSecurityException {
        assumeTrue(CorrettoProvider.provider().isPresent());
        java.security.KeyPair own = keyPair(KeyPairGenerator.getInstance("EC", "SunEC"));
        java.security.KeyPair other = keyPair(KeyPairGenerator.getInstance("EC", "SunEC"));
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH", new NativeTls(CorrettoProvider::provider));

        agreement.init(own.getPrivate());
        agreement.doPhase(other.getPublic(), true);

        assertThat(agreement.generateSecret(kind).getEncoded())
                .isEqualTo(secret(KeyAgreement.getInstance("ECDH", "SunEC"), own, other));
    }

    @ParameterizedTest
    @CsvSource({"Cipher, AES/GCM/NoPadding", "Signature, SHA256withECDSA", "KeyPairGenerator, EC", "KeyAgreement, ECDH"
    })
    void aServiceThatIsListedButDoesNotWorkIsNotOffered(String type, String algorithm) {
        Provider library = new Provider("Listing", "1", "lists a service without having it") {
            private static final long serialVersionUID = 1L;
        };
        library.put(type + "." + algorithm, "org.example.Missing");

        assertThat(library.getService(type, algorithm)).isNotNull();
        assertThat(new NativeTls(() -> Optional.of(library)).getService(type, algorithm))
                .isNull();
    }

    private static java.security.KeyPair keyPair(KeyPairGenerator generator) throws GeneralSecurityException {
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] secret(KeyAgreement agreement, java.security.KeyPair own, java.security.KeyPair other)
            throws GeneralSecurityException {
        agreement.init(own.getPrivate());
        agreement.doPhase(other.getPublic(), true);
        return agreement.generateSecret();
    }

    private static byte[] signed(java.security.Signature signer, PrivateKey key) throws GeneralSecurityException {
        signer.initSign(key);
        signer.update(MESSAGE);
        return signer.sign();
    }

    private static boolean accepts(java.security.Signature verifier, java.security.PublicKey key, byte[] signature)
            throws GeneralSecurityException {
        verifier.initVerify(key);
        verifier.update(MESSAGE);
        return verifier.verify(signature);
    }

    private static byte[] encrypted(Cipher cipher) throws GeneralSecurityException {
        cipher.init(
                Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new GCMParameterSpec(128, new byte[12]));
        return cipher.doFinal(MESSAGE);
    }
}
