package org.kindling.http;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.UrlHost;
import org.kindling.tracker.gate.HostNames;

/**
 * Authorises requests to an HTTP API.
 *
 * <ul>
 * <li>The Host header must be the local address of the connection or a configured name. Rationale: this defeats DNS
 * rebinding, where a page's own host name resolves to loopback.
 * <li>Requests from pages of other origins are rejected, except those that the operator allowed; these get CORS
 * headers. Rationale: a browser lets any page send requests to loopback.
 * <li>Requests that change state need the token and the content type JSON, and must not come from any page. Rationale:
 * no page can send such a request without a preflight.
 * <li>A wrong token is answered with increasing delay ({@link FailedTokenAttempts}), the right one at once. Rationale:
 * a token of 256 bits cannot be guessed, so the remaining threat is an attacker who delays the owner.
 * </ul>
 */
public final class Gate {
    /** The scheme in any case (RFC 9110 §11.1), and the token. */
    private static final Pattern BEARER = Pattern.compile("Bearer +(\\S+)", Pattern.CASE_INSENSITIVE);

    private static final Pattern JSON = Pattern.compile("application/json *(;.*)?", Pattern.CASE_INSENSITIVE);

    private final Vertx vertx;
    private final LongSupplier clockMillis;
    private final byte[] token;
    private final String tokenPlace;
    private final Set<String> hosts;
    private final AllowedOrigins origins;
    private final FailedTokenAttempts failedAttempts = new FailedTokenAttempts();

    /** Admits no pages of other origins. */
    public Gate(Vertx vertx, HostNames names, String token, String tokenPlace) {
        this(vertx, names, AllowedOrigins.NONE, token, tokenPlace);
    }

    /**
     * @param names the accepted host names
     * @param origins of web pages that may use the API
     * @param token the secret of the owner
     * @param tokenPlace where the owner finds the token, for error messages
     */
    public Gate(Vertx vertx, HostNames names, AllowedOrigins origins, String token, String tokenPlace) {
        this.vertx = vertx;
        this.clockMillis = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        this.token = token.getBytes(StandardCharsets.UTF_8);
        this.tokenPlace = tokenPlace;
        this.hosts = names.known();
        this.origins = origins;
    }

    /** Admits requests with a valid Host header, and sets the headers that isolate the reply from other origins. */
    public void admit(RoutingContext context) {
        MultiMap headers = context.request().headers();
        StandardHeaders.set(context.request(), System.currentTimeMillis());
        setIsolationHeaders(context.response());
        List<String> named = headers.getAll("Host");
        String host = named.size() == 1 ? named.get(0).toLowerCase(Locale.ROOT) : "";
        if (!isAcceptedHost(host, context.request().localAddress())) {
            misdirected(host).answer(context);
        } else if (!headers.contains("Origin") || ("http://" + host).equalsIgnoreCase(headers.get("Origin"))) {
            context.next();
        } else if (origins.contain(context.request())) {
            origins.admit(context);
        } else {
            foreignOrigin().answer(context);
        }
    }

    private static void setIsolationHeaders(HttpServerResponse response) {
        response.putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin")
                .putHeader("Referrer-Policy", "no-referrer");
    }

    private boolean isAcceptedHost(String host, SocketAddress localAddress) {
        return UrlHost.parse(host)
                .filter(named ->
                        hosts.contains(named.host()) || isOwn(HostNames.bracketed(named.normal()), localAddress))
                .isPresent();
    }

    private boolean isOwn(String name, SocketAddress localAddress) {
        return hosts.contains(name) || name.equals(HostNames.normal(String.valueOf(localAddress.hostAddress())));
    }

    private Problem misdirected(String host) {
        String detail = "the Host header names '" + Problem.printable(host) + "'; this API answers on "
                + String.join(", ", hosts);
        return new Problem(421, "misdirected", "Unknown host name", detail);
    }

    private static Problem foreignOrigin() {
        return new Problem(
                403,
                "origin",
                "Foreign origin",
                "this API accepts no requests from pages of sites that it does not know");
    }

    /** Admits requests of the owner that may change state, from programs and allowed origins. */
    public void admitChange(RoutingContext context) {
        if (context.request().headers().contains("Origin") && !origins.contain(context.request())) {
            foreignOrigin().answer(context);
        } else {
            admitChangeFromPage(context);
        }
    }

    /**
     * As {@link #admitChange}, but also from a page of this server, which {@link #admit} has checked. The page must
     * know the token.
     */
    public void admitChangeFromPage(RoutingContext context) {
        if (isAuthorised(context)) {
            String type = context.request().getHeader("Content-Type");
            if (type == null || !JSON.matcher(type).matches()) {
                new Problem(415, "content-type", "Unsupported content type", "send 'Content-Type: application/json'")
                        .answer(context);
            } else {
                context.next();
            }
        }
    }

    /** Admits requests of the owner. */
    public void admitOwner(RoutingContext context) {
        if (context.request().headers().contains("Origin")) {
            foreignOrigin().answer(context);
        } else if (isAuthorised(context)) {
            context.next();
        }
    }

    /** Whether the request has the right token; otherwise it is answered here, possibly later. */
    private boolean isAuthorised(RoutingContext context) {
        String header = context.request().getHeader("Authorization");
        if (header == null) {
            unauthorised(context);
        } else if (isToken(header)) {
            failedAttempts.reset();
            return true;
        } else {
            delay(context);
        }
        return false;
    }

    private void delay(RoutingContext context) {
        if (failedAttempts.isFull()) {
            context.response().putHeader("Retry-After", "60");
            new Problem(429, "guesses", "Too many wrong tokens", "wait a minute, then send the right one")
                    .answer(context);
            return;
        }
        vertx.setTimer(failedAttempts.add(clockMillis.getAsLong()), timer -> {
            failedAttempts.answered();
            unauthorised(context);
        });
    }

    private void unauthorised(RoutingContext context) {
        if (!context.response().closed()) {
            context.response().putHeader("WWW-Authenticate", "Bearer");
        }
        new Problem(
                        401,
                        "token",
                        "The token is missing or wrong",
                        "send 'Authorization: Bearer ...' with the content of " + tokenPlace)
                .answer(context);
    }

    private boolean isToken(@Nullable String header) {
        Matcher parts = BEARER.matcher(header == null ? "" : header.strip());
        return parts.matches() && MessageDigest.isEqual(parts.group(1).getBytes(StandardCharsets.UTF_8), token);
    }
}
