package org.kindling.cli.support;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.kindling.protocol.identity.Endpoint;

/** Tests an address that a peer advertises. */
public final class OwnPort {
    private static final int TIMEOUT_MILLIS = 2_000;

    private OwnPort() {}

    /** Whether it accepts a TCP connection from this machine. */
    public static boolean accepts(String advertised) {
        try (Socket socket = new Socket()) {
            Endpoint endpoint = Endpoint.parse(advertised);
            if (endpoint.host().endsWith(".onion")) {
                // Such a name must not reach the DNS (RFC 7686).
                return false;
            }
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), TIMEOUT_MILLIS);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
