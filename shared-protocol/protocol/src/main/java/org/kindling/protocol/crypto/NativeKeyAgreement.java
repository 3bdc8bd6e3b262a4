package org.kindling.protocol.crypto;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.KeyAgreement;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The key agreement of the native library, which supplies its raw secret under each name that TLS uses for it.
 *
 * <p>Rationale: TLS asks for a "TlsPremasterSecret", and from Java 27 on for a "Generic" one, which the library
 * refuses.
 */
final class NativeKeyAgreement extends KeyAgreementSpi {
    private final KeyAgreement library;

    NativeKeyAgreement(KeyAgreement library) {
        this.library = library;
    }

    @Override
    protected void engineInit(Key key, SecureRandom random) throws InvalidKeyException {
        library.init(key, random);
    }

    @Override
    protected void engineInit(Key key, AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        library.init(key, parameters, random);
    }

    @Override
    protected @Nullable Key engineDoPhase(Key key, boolean isLast) throws InvalidKeyException {
        return library.doPhase(key, isLast);
    }

    @Override
    protected byte[] engineGenerateSecret() {
        return library.generateSecret();
    }

    @Override
    protected int engineGenerateSecret(byte[] secret, int at) throws ShortBufferException {
        return library.generateSecret(secret, at);
    }

    @Override
    protected SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException, InvalidKeyException {
        return algorithm.equalsIgnoreCase("Generic") || algorithm.equalsIgnoreCase("TlsPremasterSecret")
                ? new SecretKeySpec(library.generateSecret(), algorithm)
                : library.generateSecret(algorithm);
    }
}
