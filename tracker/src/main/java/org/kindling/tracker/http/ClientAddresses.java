package org.kindling.tracker.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.RemoteAddress;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;
import org.kindling.tracker.front.SharedAddress;
import org.kindling.tracker.front.TrustedProxies;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the address of the client of each request: the source address of the connection, or what a trusted proxy
 * there says. Warns the operator if a proxy seems to be missing in the configuration.
 */
final class ClientAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(ClientAddresses.class);

    private final ConnectionLimiter connections;
    private final TrustedProxies proxies;
    private final boolean isIntroduced;
    private final SharedAddress shared;
    private boolean hasWarnedOfSharing;
    private boolean hasWarnedOfStranger;
    private boolean hasWarnedOfHeader;

    ClientAddresses(Doorway doorway, ConnectionLimiter connections, long nowMillis) {
        this.connections = connections;
        this.proxies = doorway.proxies();
        this.isIntroduced = doorway.isBehindFront();
        this.shared = new SharedAddress(nowMillis);
    }

    /** Whether requests of many clients may come through this connection. */
    boolean isProxy(HttpConnection connection) {
        return !proxies.isEmpty() && proxies.contains(RemoteAddress.of(connection.remoteAddress()));
    }

    /** Whether the sender of a connection may name another source address in a PROXY header, if it has to. */
    boolean isAllowedToIntroduce(HttpConnection connection) {
        if (!isIntroduced || proxies.isEmpty()) {
            return true;
        }
        SeenHost sender = new SeenHost(RemoteAddress.of(connection.remoteAddress(true)));
        boolean isAllowed = proxies.contains(sender.ip());
        if (!isAllowed && !hasWarnedOfStranger) {
            hasWarnedOfStranger = true;
            LOG.warn(
                    "closed a connection from {}, which is not a trusted proxy; if it is yours, add --trusted-proxy {}"
                            + " (said once, counted as untrusted-proxy)",
                    sender,
                    sender);
        }
        return isAllowed;
    }

    /**
     * Whether a trusted proxy sent headers that name different clients. Rationale: a proxy sets one of the two headers,
     * and may pass on the other as the client wrote it.
     */
    boolean isUnclear(HttpServerRequest request) {
        return !proxies.isEmpty()
                && ForwardedFor.isIn(request.headers())
                && find(request).isEmpty();
    }

    /** The client's address. */
    SeenHost seen(HttpServerRequest request) {
        SeenHost sender = new SeenHost(connections.seen(request.connection()));
        if (!hasWarnedOfHeader && isUntrustedProxy(sender, request)) {
            hasWarnedOfHeader = true;
            LOG.warn(
                    "ignored the forwarded address in a request from {}, which is not a trusted proxy, so its clients"
                            + " cannot find each other; if it is yours, add --trusted-proxy {} (said once)",
                    sender,
                    sender);
        }
        return proxies.isEmpty() ? sender : find(request).orElse(sender);
    }

    /** The client's source port; 0 if a reverse proxy hides it. A PROXY header names it. */
    int seenPort(HttpServerRequest request) {
        return isProxy(request.connection()) || ForwardedFor.isIn(request.headers())
                ? 0
                : request.connection().remoteAddress().port();
    }

    /** Rationale for local senders only: in the internet anyone can send such a header. */
    private boolean isUntrustedProxy(SeenHost sender, HttpServerRequest request) {
        return !isIntroduced
                && sender.isNearby()
                && ForwardedFor.isIn(request.headers())
                && !proxies.contains(sender.ip());
    }

    private Optional<SeenHost> find(HttpServerRequest request) {
        return ForwardedFor.client(new SeenHost(connections.seen(request.connection())), request.headers(), proxies);
    }

    /** Counts an announce of a BitTorrent client. */
    void announced(SeenHost seen, int port, long nowMillis) {
        shared.announced(seen.ip(), port, nowMillis);
        warn(nowMillis);
    }

    /** Counts an announce of a peer. A record that names the source address did not come through a proxy. */
    void announced(SeenHost seen, VerifiedAnnounce announce, long nowMillis) {
        if (announce.record().endpoints().stream().anyMatch(seen::matches)) {
            shared.announcedDirectly(nowMillis);
        } else {
            shared.announced(seen.ip(), announce.node().hashCode(), nowMillis);
        }
        warn(nowMillis);
    }

    private void warn(long nowMillis) {
        if (!hasWarnedOfSharing) {
            shared.found(nowMillis).ifPresent(found -> {
                hasWarnedOfSharing = true;
                LOG.warn("nearly all clients of the last minutes have the address {}; {}", found.text(), advice(found));
            });
        }
    }

    private String advice(IpAddress address) {
        return proxies.contains(address)
                ? "this trusted proxy does not name its clients; have it set the header X-Forwarded-For"
                : "if it is your reverse proxy, start the tracker with --trusted-proxy " + address.text()
                        + " and have the proxy set the header X-Forwarded-For, otherwise all clients share the limits"
                        + " of one address";
    }

    /** What the operator should correct, without addresses, because the status is public. */
    List<String> warnings(long nowMillis) {
        return shared
                .found(nowMillis)
                .map(address -> proxies.contains(address)
                        ? "Nearly all clients have the address of the trusted proxy, which does not set X-Forwarded-For."
                        : "Nearly all clients have the same address. If it is a reverse proxy, start the tracker with"
                                + " --trusted-proxy ADDRESS; the log has the address.")
                .stream()
                .toList();
    }
}
