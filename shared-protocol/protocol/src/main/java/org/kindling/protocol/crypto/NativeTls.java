package org.kindling.protocol.crypto;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.interfaces.ECKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.crypto.KeyAgreement;
import org.jspecify.annotations.Nullable;

/**
 * Offers native code for the slow parts of TLS to this JVM, where the library of {@link CorrettoProvider} loads: the
 * cipher AES-GCM, and the P-256 key agreements and signatures of handshakes. Each is offered only if it passes its
 * {@link ProviderProbe}. Everything else in TLS stays with the JVM.
 *
 * <p>Rationale: the implementations in Java are fast only after the JIT compiler has optimised them, which takes
 * minutes in a busy peer on a small machine. Until then the cipher takes a third of the CPU time, and a handshake 3 ms
 * instead of less than 1 ms.
 */
public final class NativeTls extends Provider {
    private static final long serialVersionUID = 1L;
    private static final String NAME = "KindlingTls";
    private static final Map<String, ProviderProbe> SERVICES = Map.of(
            "cipher aes/gcm/nopadding", ProviderProbe.AES_GCM,
            "signature sha256withecdsa", ProviderProbe.ECDSA,
            "keypairgenerator ec", ProviderProbe.EC_KEYS,
            "keyagreement ecdh", ProviderProbe.ECDH);

    /** The system property for the key agreements that TLS may use, in order of preference. */
    private static final String GROUPS = "jdk.tls.namedGroups";

    /** The JVM prefers X25519, for which the library has no native code. */
    private static final String NATIVE_GROUP_FIRST = "secp256r1,x25519,secp384r1,secp521r1";

    private final transient Supplier<Optional<Provider>> library;
    private final transient Map<ProviderProbe, Optional<Service>> probed = new ConcurrentHashMap<>();

    NativeTls(Supplier<Optional<Provider>> library) {
        super(NAME, "1", "AES-GCM and P-256 in native code");
        this.library = library;
    }

    /**
     * Makes it the first choice of this JVM; the library is loaded when it is needed for the first time. Must be called
     * before the JVM first uses TLS, which then reads its list of key agreements.
     */
    public static void install() {
        if (CorrettoLibrary.isForThisSystem() && System.getProperty(GROUPS) == null) {
            System.setProperty(GROUPS, NATIVE_GROUP_FIRST);
        }
        Security.insertProviderAt(new NativeTls(CorrettoProvider::provider), 1);
    }

    @Override
    public Provider.@Nullable Service getService(String type, String algorithm) {
        ProviderProbe probe = SERVICES.get((type + " " + algorithm).toLowerCase(Locale.ROOT));
        if (probe == null) {
            return null;
        }
        // Not computeIfAbsent, which would hold a lock while the library asks the providers for what it needs.
        Optional<Service> service = probed.get(probe);
        if (service == null) {
            service = library.get()
                    .filter(probe::passes)
                    .map(provider -> probe == ProviderProbe.ECDH
                            ? new Agreement(this, provider)
                            : provider.getService(type, algorithm));
            probed.put(probe, service);
        }
        return service.orElse(null);
    }

    /** Creates {@link NativeKeyAgreement}s. */
    private static final class Agreement extends Service {
        private final Provider library;

        Agreement(Provider offering, Provider library) {
            super(offering, "KeyAgreement", "ECDH", NativeKeyAgreement.class.getName(), List.of(), Map.of());
            this.library = library;
        }

        @Override
        public Object newInstance(@Nullable Object unused) throws NoSuchAlgorithmException {
            return new NativeKeyAgreement(KeyAgreement.getInstance(getAlgorithm(), library));
        }

        @Override
        public boolean supportsParameter(Object key) {
            return key instanceof ECKey;
        }
    }
}
