package org.kindling.peer.shell.acme;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Answers the challenge TLS-ALPN-01 (RFC 8737): a client that asks for the protocol {@code acme-tls/1} gets the
 * certificate of the open challenge, all others get the usual one. Thread-safe.
 *
 * <p>Rationale: unlike HTTP-01, it needs no second port.
 */
public final class ValidationKeys {
    private static final String PROTOCOL = "acme-tls/1";

    private volatile @Nullable Answer answer;

    private record Answer(PrivateKey key, X509Certificate certificate) {}

    void open(PrivateKey key, X509Certificate certificate) {
        answer = new Answer(key, certificate);
    }

    void close() {
        answer = null;
    }

    /** Has a server offer the protocol. Rationale: Vert.x offers only versions of HTTP by itself. */
    public static SSLEngineOptions engine() {
        return new Engine();
    }

    /** The keys of a server, with that of the challenge added. */
    public X509KeyManager beside(X509KeyManager usual) {
        return new Keys(usual);
    }

    private static final class Engine extends JdkSSLEngineOptions {
        @Override
        public JdkSSLEngineOptions copy() {
            return new Engine();
        }

        @Override
        public SslContextFactory sslContextFactory() {
            return new DefaultSslContextFactory(SslProvider.JDK, false) {
                @Override
                public SslContextFactory applicationProtocols(List<String> protocols) {
                    return super.applicationProtocols(Stream.concat(protocols.stream(), Stream.of(PROTOCOL))
                            .toList());
                }

                @Override
                public SslContext create() throws SSLException {
                    return new ProtocolHidden(super.create());
                }
            };
        }
    }

    /** Vert.x fails on an unknown protocol, so it serves the authority's connection as one of HTTP/1.1. */
    private static final class ProtocolHidden extends DelegatingSslContext {
        ProtocolHidden(SslContext context) {
            super(context);
        }

        @Override
        protected void initEngine(SSLEngine engine) {}

        @Override
        protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor executor) {
            return handler(newEngine(allocator), executor);
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator allocator, String host, int port, boolean startTls, Executor executor) {
            return handler(newEngine(allocator, host, port), executor);
        }

        private static SslHandler handler(SSLEngine engine, Executor executor) {
            return new SslHandler(engine, executor) {
                @Override
                public String applicationProtocol() {
                    return "h2".equals(super.applicationProtocol()) ? "h2" : "http/1.1";
                }
            };
        }
    }

    /** The alias of the challenge's key is the name of the protocol. */
    private final class Keys extends X509ExtendedKeyManager {
        private final X509KeyManager usual;

        Keys(X509KeyManager usual) {
            this.usual = usual;
        }

        @Override
        public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            if (!PROTOCOL.equals(engine.getHandshakeApplicationProtocol())) {
                return usual.chooseServerAlias(type, issuers, null);
            }
            Answer open = answer;
            return open != null && open.key().getAlgorithm().equals(type) ? PROTOCOL : null;
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            Answer open = answer;
            return open != null && alias.equals(PROTOCOL)
                    ? new X509Certificate[] {open.certificate()}
                    : usual.getCertificateChain(alias);
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            Answer open = answer;
            return open != null && alias.equals(PROTOCOL) ? open.key() : usual.getPrivateKey(alias);
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return usual.getServerAliases(type, issuers);
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return usual.chooseServerAlias(type, issuers, socket);
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return usual.getClientAliases(type, issuers);
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return usual.chooseClientAlias(types, issuers, socket);
        }
    }
}
