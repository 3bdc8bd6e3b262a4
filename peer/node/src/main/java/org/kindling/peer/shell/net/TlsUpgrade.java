package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.shell.net.tls.BoringSsl;
import org.kindling.peer.shell.net.tls.CountedTasks;
import org.kindling.peer.shell.net.tls.NodeKeySource;
import org.kindling.peer.shell.net.tls.NodeKeySource.NodeCertificate;
import org.kindling.peer.shell.net.tls.SingleCertificateTrust;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Runs TLS 1.3 with mutual authentication (RFC 8446) over an open socket and returns the node key that the other end
 * has proven.
 *
 * <p>The ALPN name is the same for all networks (RFC 7301). Rationale: it is sent in the clear, and must not reveal
 * which network a peer belongs to.
 *
 * <p>Rationale for upgrading an open socket instead of using a TLS server: connections with an unfinished handshake
 * must be counted and limited, and a TLS server reports a connection only afterwards.
 *
 * <p>Neither kind of TLS sends early data, and engines created without a host name do not resume sessions as a client.
 */
final class TlsUpgrade {
    static final String PROTOCOL = "kindling/1";

    private static final String TLS = "TLSv1.3";
    private static final long LINGER_MILLIS = 1_000;

    private final PublicKey ownKey;
    private final X509Certificate ownCertificate;
    private final SSLContext context;
    private final Optional<BoringSsl> boring;
    private final Executor handshakes;
    private final CountedTasks inboundHandshakes;
    private final long handshakeMillis;

    /**
     * @param handshakes runs the cryptography of handshakes; of native ones only signing and certificates
     * @param prefersNative whether to use {@link BoringSsl} if it loads
     */
    TlsUpgrade(KeyPair node, Executor handshakes, long handshakeMillis, boolean prefersNative) {
        NodeCertificate minted = NodeCertificate.mint(node, new SecureRandom());
        this.ownKey = node.publicKey();
        this.ownCertificate = minted.certificate();
        this.context = context(minted);
        this.boring = prefersNative ? BoringSsl.of(minted, TLS, PROTOCOL) : Optional.empty();
        this.handshakes = handshakes;
        this.inboundHandshakes = new CountedTasks(handshakes);
        this.handshakeMillis = handshakeMillis;
    }

    private static SSLContext context(NodeCertificate certificate) {
        try {
            SSLContext context = SSLContext.getInstance(TLS);
            context.init(
                    new KeyManager[] {new NodeKeySource(certificate)},
                    new TrustManager[] {new SingleCertificateTrust()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support TLS 1.3", e);
        }
    }

    /**
     * Secures a socket that nothing was read from yet; a {@link LinkInput} keeps what arrives. Called on the event loop
     * of the socket.
     *
     * @return the node key that the other end has proven; fails if the handshake fails, and then the socket is closed
     */
    Future<PublicKey> secure(NetSocketInternal socket, Direction direction) {
        socket.pause();
        socket.exceptionHandler(early -> {});
        Channel channel = socket.channelHandlerContext().channel();
        boolean isServer = direction == Direction.INBOUND;
        Executor tasks = isServer ? inboundHandshakes : handshakes;
        SslHandler handler = boring.map(
                        both -> (isServer ? both.server() : both.client()).newHandler(channel.alloc(), tasks))
                .orElseGet(() -> new SslHandler(engine(direction), tasks));
        SSLEngine engine = handler.engine();
        handler.setHandshakeTimeoutMillis(handshakeMillis);
        Promise<PublicKey> proven = Promise.promise();
        handler.handshakeFuture().addListener(handshake -> {
            if (handshake.isSuccess()) {
                settle(engine, proven);
            } else {
                proven.fail(handshake.cause());
            }
        });
        channel.pipeline()
                .addFirst("input", new LinkInput())
                .addFirst("ssl", handler)
                .addAfter("ssl", "failure-filter", new FailureFilter());
        return proven.future()
                .recover(failure -> failure instanceof SameKeyException && direction == Direction.OUTBOUND
                        ? failOnceClosed(channel, failure)
                        : Future.failedFuture(failure))
                .onSuccess(key -> channel.pipeline().remove("failure-filter"))
                .onFailure(refused -> Connections.on(channel));
    }

    /** Rationale: the server ends its handshake after the client, and learns the key only if the connection lasts. */
    private static Future<PublicKey> failOnceClosed(Channel channel, Throwable failure) {
        Promise<PublicKey> closed = Promise.promise();
        channel.closeFuture().addListener(done -> closed.fail(failure));
        Connections.atLatest(channel, LINGER_MILLIS);
        return closed.future();
    }

    /** Computations of inbound handshakes that are not done yet. Any thread. */
    int openInboundTasks() {
        return inboundHandshakes.open();
    }

    private SSLEngine engine(Direction direction) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(direction == Direction.OUTBOUND);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TLS});
        parameters.setApplicationProtocols(new String[] {PROTOCOL});
        if (direction == Direction.INBOUND) {
            parameters.setNeedClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** Each process has a certificate of its own, which tells a link to itself from one to a copy of this peer. */
    private void settle(SSLEngine engine, Promise<PublicKey> proven) {
        try {
            if (!PROTOCOL.equals(engine.getApplicationProtocol())) {
                throw new SSLException("the other end does not speak " + PROTOCOL);
            }
            X509Certificate[] chain = chain(engine);
            PublicKey key = SingleCertificateTrust.provenKey(chain);
            if (key.equals(ownKey) && !chain[0].equals(ownCertificate)) {
                throw new SameKeyException();
            }
            proven.complete(key);
        } catch (SameKeyException | SSLException | CertificateException refused) {
            proven.fail(refused);
        }
    }

    private static X509Certificate[] chain(SSLEngine engine) throws SSLPeerUnverifiedException {
        Certificate[] certificates = engine.getSession().getPeerCertificates();
        return Arrays.copyOf(certificates, certificates.length, X509Certificate[].class);
    }

    /** Keeps a failed handshake from being logged again, with a stack trace, by the later handlers of the pipeline. */
    private static final class FailureFilter extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            Connections.on(context.channel());
        }
    }
}
