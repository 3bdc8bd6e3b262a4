package org.kindling.protocol.crypto;

import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.InvariantBroken;

/**
 * Amazon Corretto Crypto Provider: native code, two to four times as fast, available where its library loads.
 *
 * <p>It computes R from S, k and A and compares the bytes, which is the cofactorless equation. The provider is called
 * directly and never installed in the JVM. Rationale: other code in the same JVM keeps its own providers; only
 * {@link NativeTls} offers some services of it.
 */
final class CorrettoProvider implements SignatureProvider {
    private static final String ALGORITHM = "Ed25519";

    /** The provider, once its library is loaded. */
    private static volatile @Nullable Provider loaded;

    /** One instance per thread, because an instance holds the message during verification. */
    private final ThreadLocal<java.security.Signature> verifiers;

    CorrettoProvider(Provider provider) {
        this.verifiers = ThreadLocal.withInitial(() -> verifier(provider));
    }

    static Optional<SignatureProvider> load() {
        return provider().map(CorrettoProvider::new);
    }

    /** The provider, if its native library loads and computes hashes and signatures correctly. */
    static Optional<Provider> provider() {
        loaded = Library.PROVIDER.orElse(null);
        return Library.PROVIDER;
    }

    /** The library, loaded on first use. */
    private static final class Library {
        static final Optional<Provider> PROVIDER =
                CorrettoLibrary.load().filter(ProviderProbe.SHA_256::passes).filter(ProviderProbe.ED25519::passes);
    }

    /** The provider if its library is loaded already, which takes half a second. */
    static @Nullable Provider loaded() {
        return loaded;
    }

    @Override
    public String name() {
        return "accp";
    }

    @Override
    public KeyEquation equationOf(PublicKey key) {
        EncodedKey encoded = EncodedKey.of(key);
        return (message, signature) -> holds(encoded, message, signature);
    }

    private boolean holds(EncodedKey key, byte[] message, byte[] signature) {
        java.security.Signature verifier = verifiers.get();
        try {
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            throw new InvariantBroken("the provider refused a well-formed key and signature: " + e.getMessage());
        }
    }

    private static java.security.Signature verifier(Provider provider) {
        try {
            return java.security.Signature.getInstance(ALGORITHM, provider);
        } catch (NoSuchAlgorithmException e) {
            throw new InvariantBroken("the provider no longer offers " + ALGORITHM);
        }
    }

    /**
     * A key in X.509 encoding (RFC 8410 §4).
     *
     * <p>Rationale: the JDK's key factory would check the point again and is slower than the native parser.
     */
    private record EncodedKey(Bytes encoded) implements java.security.PublicKey {
        private static final long serialVersionUID = 1L;
        private static final Bytes X509_PREFIX = Bytes.fromHex("302a300506032b6570032100");

        static EncodedKey of(PublicKey key) {
            return new EncodedKey(X509_PREFIX.concat(key.bytes()));
        }

        @Override
        public String getAlgorithm() {
            return "EdDSA";
        }

        @Override
        public String getFormat() {
            return "X.509";
        }

        @Override
        public byte[] getEncoded() {
            return encoded.toArray();
        }
    }
}
