package org.kindling.peer.shell.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.shell.PeerAccess;

/**
 * Metrics for Prometheus. Facts are counted from the start; the {@link Meters} are created for the first request.
 *
 * <p>Rationale: a peer that is not monitored then needs no memory for their library.
 */
final class Metrics {
    private final Vertx vertx;
    private final PeerAccess peer;
    private final Map<String, AtomicLong> facts = new ConcurrentHashMap<>();
    private final PeerAccess.Subscription subscription;
    private @Nullable Future<Meters> meters;

    Metrics(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
        this.subscription = peer.listen(this::count);
    }

    private void count(Fact fact) {
        facts.computeIfAbsent(fact.verb(), verb -> new AtomicLong()).incrementAndGet();
    }

    /** In the text format of Prometheus. */
    synchronized Future<String> scrape() {
        if (meters == null) {
            meters = vertx.executeBlocking(() -> new Meters(vertx, peer, facts), false);
        }
        return meters.compose(Meters::scrape);
    }

    /** Ends the subscription to facts. */
    synchronized void close() {
        subscription.cancel();
        if (meters != null) {
            meters.onSuccess(Meters::close);
        }
    }
}
