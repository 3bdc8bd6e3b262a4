package org.kindling.peer.shell.net.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslPrivateKeyMethod;
import io.netty.handler.ssl.OpenSslX509KeyManagerFactory;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.kindling.peer.shell.net.tls.NodeKeySource.NodeCertificate;
import org.slf4j.LoggerFactory;

/**
 * TLS for links in native code. Rationale: around its cipher, the JDK's TLS copies and clears each byte several times.
 */
public record BoringSsl(SslContext client, SslContext server) {

    /** Empty if the library does not load on this system. */
    public static Optional<BoringSsl> of(NodeCertificate own, String version, String protocol) {
        try {
            if (!OpenSsl.isAvailable() || !"BoringSSL".equals(OpenSsl.versionString())) {
                return Optional.empty();
            }
            KeyManagerFactory keys = OpenSslX509KeyManagerFactory.newKeyless(own.certificate());
            Signer signer = new Signer(own.key(), protocol);
            return Optional.of(new BoringSsl(
                    context(SslContextBuilder.forClient().keyManager(keys), version, signer),
                    context(SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE), version, signer)));
        } catch (GeneralSecurityException | IOException | RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(BoringSsl.class).debug("links use the TLS of the JDK", e);
            return Optional.empty();
        }
    }

    private static SslContext context(SslContextBuilder builder, String version, Signer signer) throws SSLException {
        return builder.sslProvider(SslProvider.OPENSSL)
                .protocols(version)
                .trustManager(new SingleCertificateTrust())
                .endpointIdentificationAlgorithm(null)
                .option(OpenSslContextOption.USE_TASKS, true)
                .option(OpenSslContextOption.PRIVATE_KEY_METHOD, signer)
                // Peers without this library prefer P-256, and another first choice would cost them a round trip.
                .option(OpenSslContextOption.GROUPS, new String[] {"P-256", "X25519"})
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        signer.protocol()))
                .build();
    }

    /** Signs outside the event loop. It also ends a handshake for another protocol, which Netty would complete. */
    private record Signer(PrivateKey key, String protocol) implements OpenSslPrivateKeyMethod {
        @Override
        public byte[] sign(SSLEngine engine, int algorithm, byte[] input)
                throws GeneralSecurityException, SSLException {
            // The engine frees its native part under this lock.
            synchronized (engine) {
                long ssl = ((ReferenceCountedOpenSslEngine) engine).sslPointer();
                if (ssl == 0 || !protocol.equals(SSL.getAlpnSelected(ssl))) {
                    throw new SSLException("the other end does not speak " + protocol);
                }
            }
            // TLS 1.3 has no other algorithm for a key of P-256.
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(key);
            signature.update(input);
            return signature.sign();
        }

        @Override
        public byte[] decrypt(SSLEngine engine, byte[] input) throws SSLException {
            throw new SSLException("TLS 1.3 decrypts nothing with the key of a certificate");
        }
    }
}
