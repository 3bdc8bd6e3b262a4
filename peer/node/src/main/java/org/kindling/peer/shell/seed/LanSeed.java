package org.kindling.peer.shell.seed;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceInfo;
import org.jspecify.annotations.Nullable;
import org.kindling.http.SystemResolver;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.NoResult;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * Announces this peer on the local network and finds others there, by multicast DNS (RFC 6762) and DNS service
 * discovery (RFC 6763).
 *
 * <p>The announcement has the node id and a tag derived from the network id, not the id itself. Rationale: a listener
 * outside the network must not learn which network this household belongs to.
 *
 * <p>jmdns blocks, so all its calls run on Vert.x's worker threads.
 */
public final class LanSeed {
    static final String SERVICE = "_kindling._tcp.local.";
    /** Keys of the service's TXT record. */
    static final String NETWORK = "net";

    static final String NODE = "node";

    /** Three queries are sent within a second; later answers are used at the next attempt. */
    private static final long LISTEN_MILLIS = 1_500;

    private static final long CLOSE_MILLIS_MAX = 5_000;

    static {
        // RFC 6762 §10. With the default of jmdns, a peer that missed a change would keep the old address for an hour.
        System.getProperties().putIfAbsent("net.dns.ttl", "120");
    }

    private final Vertx vertx;
    private final NetworkId network;
    private final NodeId self;
    private final Scope scope;
    private final LanNeighbours neighbours;
    private Future<List<JmDNS>> opened = Future.failedFuture(new SeedFailure(
            SourceReason.NOT_LISTENING, "this peer does not listen, so neighbours could not connect to it"));
    private @Nullable Endpoint announced;
    private String note = "";

    /** The networks of this machine on which a peer that listens on all addresses is announced. */
    enum Scope {
        ALL_NETWORKS,
        /** Those in which this machine has a private address. */
        PRIVATE_NETWORKS,
        /** It only asks, in those networks. */
        NONE
    }

    LanSeed(Vertx vertx, NetworkId network, NodeId self, Scope scope) {
        this.scope = scope;
        this.vertx = vertx;
        this.network = network;
        this.self = self;
        this.neighbours = new LanNeighbours(network, self, new SecureRandom());
    }

    /** Finds the peers of a network for a machine that runs none; it announces nothing. */
    public static LanSeed asking(Vertx vertx, NetworkId network, NodeId self) {
        LanSeed seed = new LanSeed(vertx, network, self, Scope.NONE);
        seed.open(new Endpoint("0.0.0.0", 1));
        return seed;
    }

    /** Starts announcing the endpoint of this peer. */
    void open(Endpoint reached) {
        if (reached.ip().filter(IpAddress::isLoopback).isPresent()) {
            note = "this peer listens on " + reached.host() + ", which only peers on this machine can reach; "
                    + "to use the local network, listen on an address of it: --listen ADDRESS:PORT";
        }
        announced = reached;
        opened = vertx.executeBlocking(() -> join(reached), false);
    }

    /** Announces the endpoint again on the present networks of this machine. */
    void reopen() {
        Endpoint reached = announced;
        if (reached != null) {
            opened = close().compose(closed -> vertx.executeBlocking(() -> join(reached), false));
        }
    }

    private List<JmDNS> join(Endpoint reached) throws IOException, SeedFailure {
        List<JmDNS> joined = new ArrayList<>();
        try {
            for (InetAddress address : LanAddresses.of(reached, scope)) {
                JmDNS responder = JmDNS.create(address, "kindling-" + self.hex());
                joined.add(responder);
                if (scope != Scope.NONE) {
                    responder.registerService(ServiceInfo.create(
                            SERVICE,
                            self.hex(),
                            reached.port(),
                            0,
                            0,
                            Map.of(NETWORK, network.lan(), NODE, self.hex())));
                }
                responder.addServiceListener(SERVICE, neighbours);
            }
        } catch (IOException e) {
            for (JmDNS responder : joined) {
                responder.close();
            }
            throw e;
        }
        if (joined.isEmpty()) {
            throw new SeedFailure(SourceReason.NO_MULTICAST, "this machine has no network interface with multicast");
        }
        return joined;
    }

    /** The neighbours known already or, if there are none, those that answer within a moment. */
    public Future<Event.SeedAnswered> ask() {
        if (opened.failed()) {
            reopen();
        }
        return opened.recover(failure -> Future.failedFuture(
                        failure instanceof SeedFailure
                                ? failure
                                : new SeedFailure(
                                        SourceReason.NO_MULTICAST,
                                        "multicast cannot be used here: " + failure.getMessage())))
                .compose(responders -> vertx.executeBlocking(() -> askAgain(responders), false))
                .compose(queried -> neighbours.isEmpty() ? vertx.timer(LISTEN_MILLIS) : Future.succeededFuture())
                .map(waited -> new Event.SeedAnswered(Seed.LAN, neighbours.endpoints(), List.of(), note));
    }

    /** Registering the listener again makes jmdns repeat its query. */
    private NoResult askAgain(List<JmDNS> responders) {
        for (JmDNS responder : responders) {
            responder.removeServiceListener(SERVICE, neighbours);
            responder.addServiceListener(SERVICE, neighbours);
        }
        return NoResult.DONE;
    }

    /** Withdraws the announcement; neighbours that miss this drop the peer within two minutes. */
    public Future<Void> close() {
        return opened.compose(responders -> vertx.executeBlocking(() -> leave(responders), false))
                .timeout(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }

    private static NoResult leave(List<JmDNS> responders) throws IOException {
        for (JmDNS responder : responders) {
            responder.unregisterAllServices();
            responder.close();
        }
        return NoResult.DONE;
    }

    /** Selects the addresses of this machine on which to use multicast DNS. */
    private static final class LanAddresses {
        private static final int NETWORKS_MAX = 4;

        private LanAddresses() {}

        /**
         * The address the peer listens on or, if that is a wildcard, one for each network of this machine. May block.
         */
        static List<InetAddress> of(Endpoint reached, Scope scope) throws SocketException {
            InetAddress named = NetUtil.createInetAddressFromIpAddressString(reached.host());
            if (named != null && !named.isAnyLocalAddress()) {
                return List.of(named);
            }
            for (IpAddress own : named == null ? SystemResolver.addresses(reached.host()) : List.<IpAddress>of()) {
                if (SystemResolver.isOwn(own)) {
                    return List.of(NetUtil.createInetAddressFromIpAddressString(own.text()));
                }
            }
            List<InetAddress> addresses = new ArrayList<>();
            for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (network.isUp()
                        && network.supportsMulticast()
                        && !network.isLoopback()
                        && addresses.size() < NETWORKS_MAX) {
                    best(network)
                            .filter(own -> scope == Scope.ALL_NETWORKS || own.isSiteLocalAddress())
                            .ifPresent(addresses::add);
                }
            }
            return List.copyOf(addresses);
        }

        private static Optional<InetAddress> best(NetworkInterface network) {
            List<InetAddress> own = Collections.list(network.getInetAddresses());
            return own.stream()
                    .filter(Inet4Address.class::isInstance)
                    .findFirst()
                    .or(() -> own.stream().findFirst());
        }
    }
}
