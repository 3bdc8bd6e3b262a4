package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.kindling.http.Problem;
import org.kindling.http.RemoteAddress;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.front.TrustedProxies;
import org.kindling.tracker.http.ForwardedFor;

/**
 * Limits the requests of each client: of a member once it has signed in, otherwise of an address.
 *
 * <p>A refusal is sent only after a second. Rationale: a client that floods then waits instead of asking again.
 */
final class ClientLimits {
    static final int POINTS_PER_SECOND = 50;
    static final int POINTS_MAX = 200;
    static final int PAYMENTS_PER_SECOND = 2_000;

    private static final int CLIENTS_MAX = 65_536;
    private static final long REFUSAL_DELAY_MILLIS = 1_000;

    private final Vertx vertx;
    private final TrustedProxies proxies;
    private final LongSupplier clockMillis;
    private final BoundedMap<Bytes, TokenBucket> buckets = new BoundedMap<>(CLIENTS_MAX);
    private final BoundedMap<Bytes, TokenBucket> payments = new BoundedMap<>(CLIENTS_MAX);

    ClientLimits(Vertx vertx, TrustedProxies proxies, LongSupplier clockMillis) {
        this.vertx = vertx;
        this.proxies = proxies;
        this.clockMillis = clockMillis;
    }

    /** Whether the client has the points; otherwise the request is answered here. */
    boolean admits(RoutingContext context, Optional<PublicKey> member, double points) {
        Bytes client = client(context, member);
        TokenBucket known = buckets.get(client);
        TokenBucket bucket =
                known == null ? new TokenBucket(POINTS_PER_SECOND, POINTS_MAX, clockMillis.getAsLong()) : known;
        buckets.renew(client, bucket);
        if (bucket.take(points, clockMillis.getAsLong())) {
            return true;
        }
        context.response().putHeader("Retry-After", "1");
        vertx.setTimer(
                REFUSAL_DELAY_MILLIS,
                timer -> new Problem(
                                429,
                                "too-many-requests",
                                "Too many requests",
                                "send fewer requests, or use another peer")
                        .answer(context));
        return false;
    }

    /** Charges a member for accepted transactions in place of these points, unless it makes too many. */
    void exchange(PublicKey member, int transactions, double points) {
        long nowMillis = clockMillis.getAsLong();
        TokenBucket allowed = payments.computeIfAbsent(
                member.bytes(), any -> new TokenBucket(PAYMENTS_PER_SECOND, PAYMENTS_PER_SECOND, nowMillis));
        TokenBucket charged = buckets.get(member.bytes());
        if (charged != null && allowed.take(transactions, nowMillis)) {
            charged.refund(points);
        }
    }

    Bytes client(RoutingContext context, Optional<PublicKey> member) {
        return member.map(PublicKey::bytes).orElseGet(() -> host(context.request()));
    }

    private Bytes host(HttpServerRequest request) {
        SeenHost sender = new SeenHost(RemoteAddress.of(request.remoteAddress()));
        return ForwardedFor.client(sender, request.headers(), proxies)
                .orElse(sender)
                .host();
    }
}
