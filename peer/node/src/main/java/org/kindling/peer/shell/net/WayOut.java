package org.kindling.peer.shell.net;

import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.Endpoint;

/**
 * How outbound connections leave this machine: directly, or all of them through one SOCKS5 proxy (RFC 1928), for
 * example Tor.
 *
 * <p>Host names are passed to the proxy unresolved. Rationale: a local DNS query would reveal the target to the DNS
 * server.
 */
public final class WayOut {
    /** Without a proxy. */
    public static final WayOut DIRECT = new WayOut(null, NameResolver.system());

    private final @Nullable Endpoint proxy;
    private final NameResolver names;

    private WayOut(@Nullable Endpoint proxy, NameResolver names) {
        this.proxy = proxy;
        this.names = names;
    }

    /** Through the SOCKS5 proxy that listens at this endpoint. */
    public static WayOut through(Endpoint proxy) {
        return new WayOut(proxy, NameResolver.system());
    }

    /** The same way out, with another resolver for host names. */
    public WayOut with(NameResolver other) {
        return new WayOut(proxy, other);
    }

    public Optional<Endpoint> proxy() {
        return Optional.ofNullable(proxy);
    }

    public boolean isProxied() {
        return proxy != null;
    }

    /** Describes a failed connection, and names the proxy if there is one: the proxy itself may be the cause. */
    public String inWords(Throwable failure) {
        String text = ConnectionFailureText.of(failure);
        return proxy == null ? text : "by way of the proxy " + proxy + ": " + text;
    }

    /** @param target HOST:PORT, a URL or whatever else the connection was meant for */
    public ConnectionFailure failure(Throwable failure, String target) {
        ConnectionFailure.Reason reason = ConnectionFailure.Reason.of(failure);
        String host = proxy != null && reason.isBeforeConnection() ? proxy.toString() : target;
        return new ConnectionFailure(reason, host, proxy());
    }

    /** Resolves the names of this machine's own addresses, and of targets without a proxy. */
    public NameResolver names() {
        return names;
    }

    /** Where connections to this target leave to first: the proxy if there is one, else the target. */
    public Endpoint firstHop(Endpoint target) {
        return proxy == null ? target : proxy;
    }

    /** @param hop the address of the {@linkplain #firstHop first hop} to use */
    ConnectOptions connect(Endpoint target, InetAddress hop) {
        ConnectOptions options = new ConnectOptions();
        if (proxy == null) {
            return options.setRemoteAddress(SocketAddress.inetSocketAddress(new InetSocketAddress(hop, target.port())));
        }
        return options.setHost(target.host())
                .setPort(target.port())
                .setProxyOptions(new ProxyOptions()
                        .setType(ProxyType.SOCKS5)
                        .setHost(hop.getHostAddress())
                        .setPort(proxy.port()));
    }
}
