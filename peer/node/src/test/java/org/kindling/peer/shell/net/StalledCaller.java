package org.kindling.peer.shell.net;

import java.io.IOException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.kindling.peer.shell.net.tls.NodeKeySource;
import org.kindling.peer.shell.net.tls.NodeKeySource.NodeCertificate;
import org.kindling.peer.shell.net.tls.SingleCertificateTrust;
import org.kindling.protocol.crypto.KeyPair;

/** A peer with a valid handshake on a plain blocking socket, which reads nothing until told to. */
final class StalledCaller implements AutoCloseable {
    private final SSLSocket socket;

    private StalledCaller(SSLSocket socket) {
        this.socket = socket;
    }

    static StalledCaller dial(int port) throws Exception {
        SecureRandom chance = new SecureRandom();
        NodeCertificate certificate = NodeCertificate.mint(KeyPair.generate(chance), chance);
        return dial(port, new NodeKeySource(certificate), "TLSv1.3", TlsUpgrade.PROTOCOL);
    }

    /** @param protocol offered by ALPN; none if empty */
    static StalledCaller dial(int port, KeyManager key, String version, String protocol) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {key}, new TrustManager[] {new SingleCertificateTrust()}, null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {version});
        if (!protocol.isEmpty()) {
            parameters.setApplicationProtocols(new String[] {protocol});
        }
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(20_000);
        socket.startHandshake();
        return new StalledCaller(socket);
    }

    void say(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    /** Starts reading, until the other end closes. */
    byte[] hearAll() throws IOException {
        return socket.getInputStream().readAllBytes();
    }

    /** Waits until it is disconnected. */
    boolean isHungUpOn() {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException hungUp) {
            return true;
        }
    }

    boolean isConnected() {
        return socket.isConnected();
    }

    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            // With a timeout, closing waits for one more byte.
            socket.setSoTimeout(0);
        }
        socket.close();
    }
}
