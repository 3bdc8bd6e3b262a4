package org.kindling.peer.shell.seed;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * Queries the seeds of one peer, and announces the peer on the local network. Called on one event loop, which it never
 * blocks.
 *
 * <p>Disabled behind a proxy. Rationale: a multicast or DNS query would reveal the address that the proxy hides.
 */
public final class SeedClient {
    private static final String OFF_BY_PROXY =
            "switched off: it would go around the proxy and reveal this peer's address";

    private final boolean isProxied;
    private final DnsSeed dns;
    private final LanSeed lanOnDemand;
    private volatile @Nullable Endpoint punchingAt;
    private @Nullable LanSeed lan;
    private final @Nullable DhtSeed dht;

    /**
     * @param context an event loop context
     * @param wayOut how traffic leaves this machine
     */
    public SeedClient(
            Vertx vertx, Context context, NetworkId network, NodeId self, SeedOptions options, WayOut wayOut) {
        this.isProxied = wayOut.isProxied();
        this.dns = new DnsSeed(vertx, context, options.dnsServer(), wayOut.names());
        this.lanOnDemand = new LanSeed(vertx, network, self, LanSeed.Scope.PRIVATE_NETWORKS);
        this.lan = options.seeds().contains(Seed.LAN) && !isProxied
                ? new LanSeed(vertx, network, self, LanSeed.Scope.ALL_NETWORKS)
                : null;
        this.dht = options.seeds().contains(Seed.DHT) && !isProxied
                ? new DhtSeed(vertx, context, network, options.dhtNodes(), wayOut.names())
                : null;
    }

    /** The peer listens on this endpoint now; neighbours may be told. */
    public void open(Endpoint reached) {
        if (lan != null) {
            lan.open(reached);
        }
        if (dht != null) {
            dht.open(reached);
        }
    }

    /**
     * Lets the first question start the LAN seed although it is not configured. Rationale: two peers behind one router
     * may have no other way to each other. Any thread.
     */
    public void allowLan(Endpoint reached) {
        punchingAt = reached;
    }

    private Optional<LanSeed> lan() {
        Endpoint reached = punchingAt;
        if (lan == null && reached != null) {
            lan = lanOnDemand;
            lan.open(reached);
        }
        return Optional.ofNullable(lan);
    }

    /** This machine has other addresses: announces the peer on the networks that it is in now. */
    public void reopen() {
        if (lan != null) {
            lan.reopen();
        }
        if (dht != null) {
            dht.reopen();
        }
    }

    /** @return the answer; fails with {@link SeedFailure} within half a minute */
    public Future<Event.SeedAnswered> ask(Seed seed) {
        if (isProxied) {
            return Future.failedFuture(new SeedFailure(
                    SourceReason.BYPASSES_PROXY, OFF_BY_PROXY, ConnectionFailure.bypassesProxy(seed.toString())));
        }
        return switch (seed.kind()) {
            case DNS -> dns.ask(seed);
            case LAN -> lan().map(LanSeed::ask).orElseGet(SeedClient::off);
            case DHT -> Optional.ofNullable(dht).map(DhtSeed::ask).orElseGet(SeedClient::off);
        };
    }

    private static Future<Event.SeedAnswered> off() {
        return Future.failedFuture(new SeedFailure(SourceReason.SWITCHED_OFF, "switched off"));
    }

    /** Withdraws the announcement on the local network, and leaves the hash table. */
    public Future<Void> close() {
        punchingAt = null;
        Future<Void> left = dht == null ? Future.succeededFuture() : dht.close();
        return lan == null ? left : Future.join(left, lan.close()).mapEmpty();
    }
}
