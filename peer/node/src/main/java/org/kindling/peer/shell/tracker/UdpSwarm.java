package org.kindling.peer.shell.tracker;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.peer.shell.net.AddressRace;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.net.ConnectionFailureText;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.AddressFamily;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/**
 * Announces to BitTorrent trackers over UDP (BEP 15). A tracker with addresses of both families is asked over both,
 * since over each it lists only peers of that family; answers within a second of the first one are merged.
 *
 * <p>Disabled behind a proxy, which UDP would bypass.
 */
final class UdpSwarm {
    private static final String OFF_BY_PROXY =
            "switched off: UDP would go around the proxy and reveal this peer's address";
    private static final long SECOND_MILLIS = 1_000;
    /** Time for an answer before the next address of the tracker is asked too. */
    private static final long NEXT_ADDRESS_MILLIS = 1_000;

    private final Vertx vertx;
    private final UdpQuery.Timeouts timeouts;
    private final Context context;
    private final WayOut wayOut;
    private final int key = new SecureRandom().nextInt();
    private final UdpPort ipv4;
    private final UdpPort ipv6;

    UdpSwarm(Vertx vertx, UdpQuery.Timeouts timeouts, WayOut wayOut) {
        this.vertx = vertx;
        this.timeouts = timeouts;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.wayOut = wayOut;
        this.ipv4 = new UdpPort(vertx, AddressFamily.IPV4);
        this.ipv6 = new UdpPort(vertx, AddressFamily.IPV6);
    }

    Future<SwarmReply> announce(TrackerUrl tracker, SwarmAnnounce announce) {
        if (wayOut.isProxied()) {
            return Future.failedFuture(
                    new TrackerFailure(OFF_BY_PROXY, ConnectionFailure.bypassesProxy(tracker.host())));
        }
        UdpQuery.Content content = new UdpQuery.Content(announce, key, tracker.pathAndQuery());
        Promise<SwarmReply> answer = Promise.promise();
        context.runOnContext(here -> wayOut.names()
                .resolve(vertx, tracker.host())
                .onSuccess(addresses -> new Announcing(content, answer).begin(addresses, tracker.port()))
                .onFailure(failure -> answer.tryFail(new TrackerFailure(
                        ConnectionFailureText.of(failure), wayOut.failure(failure, tracker.host())))));
        return answer.future();
    }

    /** Queries one tracker over each address family, at one address after the other. Runs on one event loop. */
    private final class Announcing {
        private final UdpQuery.Content content;
        private final Promise<SwarmReply> answer;
        private final List<SwarmReply> replies = new ArrayList<>();
        private int open;

        Announcing(UdpQuery.Content content, Promise<SwarmReply> answer) {
            this.content = content;
            this.answer = answer;
        }

        void begin(List<InetAddress> addresses, int port) {
            Map<UdpPort, List<InetAddress>> families = new LinkedHashMap<>();
            for (InetAddress address : addresses) {
                UdpPort from = address instanceof Inet4Address ? ipv4 : ipv6;
                families.computeIfAbsent(from, first -> new ArrayList<>()).add(address);
            }
            open = families.size();
            families.forEach((from, ofFamily) -> AddressRace.run(
                            vertx,
                            NEXT_ADDRESS_MILLIS,
                            ofFamily,
                            (address, answered) -> ask(from, address, port, answered),
                            late -> {})
                    .onComplete(this::receive));
        }

        private Future<SwarmReply> ask(UdpPort from, InetAddress address, int port, Runnable answered) {
            Endpoint target = new Endpoint(new IpAddress(Bytes.wrap(address.getAddress())).text(), port);
            return new UdpQuery(vertx, timeouts, from, target, content, answered).ask();
        }

        private void receive(AsyncResult<SwarmReply> result) {
            open--;
            if (result.succeeded()) {
                replies.add(result.result());
                vertx.setTimer(SECOND_MILLIS, late -> finish());
            }
            if (open == 0 && replies.isEmpty()) {
                answer.tryFail(result.cause());
            } else if (open == 0) {
                finish();
            }
        }

        private void finish() {
            SwarmReply first = replies.get(0);
            Set<SwarmPeer> peers = new LinkedHashSet<>();
            replies.forEach(reply -> peers.addAll(reply.peers()));
            answer.tryComplete(new SwarmReply(
                    first.intervalSeconds(),
                    first.minIntervalSeconds(),
                    first.counts(),
                    peers.stream().limit(SwarmReply.PEERS_MAX).toList(),
                    first.notes()));
        }
    }

    void close() {
        context.runOnContext(here -> {
            ipv4.close();
            ipv6.close();
        });
    }
}
