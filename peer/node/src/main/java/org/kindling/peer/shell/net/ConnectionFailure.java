package org.kindling.peer.shell.net;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.proxy.ProxyConnectException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.Endpoint;

/**
 * Why a connection failed, for programs; {@link ConnectionFailureText} says the same to people.
 *
 * @param host where it failed: the proxy if that could not be reached, else the target
 * @param proxy the proxy that the connection had to go through
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record ConnectionFailure(Reason reason, String host, Optional<Endpoint> proxy) {
    /** The kinds of failure, in the order in which they can occur. */
    public enum Reason {
        /** Not attempted, because the connection would bypass the proxy. */
        BYPASSES_PROXY,
        UNKNOWN_HOST,
        UNREACHABLE,
        REFUSED,
        TIMEOUT,
        /** The proxy works, but did not connect to the target. */
        PROXY_REFUSED,
        /** The other end closed the connection before the handshake was complete. */
        CLOSED,
        TLS,
        /** The certificate proves no node key, or that of a tracker is not valid for it. */
        CERTIFICATE,
        /** Another node answered than the expected one. */
        WRONG_KEY,
        OTHER;

        private static final int CAUSES_MAX = 8;

        static Reason of(Throwable failure) {
            if (cause(failure, CertificateException.class) != null) {
                return CERTIFICATE;
            }
            if (cause(failure, ConnectTimeoutException.class) != null || failure instanceof TimeoutException) {
                return TIMEOUT;
            }
            if (cause(failure, ProxyConnectException.class) != null) {
                return PROXY_REFUSED;
            }
            if (cause(failure, UnknownHostException.class) != null) {
                return UNKNOWN_HOST;
            }
            if (cause(failure, NoRouteToHostException.class) != null) {
                return UNREACHABLE;
            }
            if (cause(failure, ConnectException.class) != null) {
                return REFUSED;
            }
            if (failure instanceof ClosedChannelException) {
                return CLOSED;
            }
            if (failure instanceof WrongNodeException) {
                return WRONG_KEY;
            }
            return failure instanceof SSLException ? TLS : OTHER;
        }

        /** The first exception of this type among the failure and its causes. */
        static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> kind) {
            @Nullable Throwable current = failure;
            for (int i = 0; i < CAUSES_MAX && current != null; i++) {
                if (kind.isInstance(current)) {
                    return kind.cast(current);
                }
                current = current.getCause();
            }
            return null;
        }

        /** Whether it occurs before the first connection is open, which behind a proxy is the one to the proxy. */
        boolean isBeforeConnection() {
            return this == UNKNOWN_HOST || this == UNREACHABLE || this == REFUSED || this == TIMEOUT;
        }

        /** The name in the API, such as {@code unknown-host}. */
        public String code() {
            return Slug.of(this);
        }
    }

    /** A connection that was not attempted, because it would bypass the proxy. */
    public static ConnectionFailure bypassesProxy(String host) {
        return new ConnectionFailure(Reason.BYPASSES_PROXY, host, Optional.empty());
    }
}
