package org.kindling.peer.shell.seed;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import java.net.Inet4Address;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.http.ListenAddress;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.dht.DhtNode;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.protocol.bittorrent.DhtCodec;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;

/**
 * Takes part in the BitTorrent distributed hash table (BEP 5) on the UDP port with the number of the peer's TCP port:
 * announces the peer there and finds others. A peer that does not listen only asks.
 *
 * <p>Everything runs on one event loop.
 */
final class DhtSeed {
    private static final String ANY_IPV4 = "0.0.0.0";
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Context context;
    private final InfoHash swarm;
    private final List<Endpoint> entryNodes;
    private final NameResolver names;
    private final List<Promise<Event.SeedAnswered>> asked = new ArrayList<>();
    private @Nullable Endpoint reached;
    private @Nullable DatagramSocket socket;
    private @Nullable DhtNode node;
    private String remark = "";
    private long timer = NO_TIMER;
    private boolean isStarted;
    private boolean isClosed;

    /** @param entryNodes names or addresses of other nodes */
    DhtSeed(Vertx vertx, Context context, NetworkId network, List<Endpoint> entryNodes, NameResolver names) {
        this.vertx = vertx;
        this.context = context;
        this.swarm = InfoHash.of(network);
        this.entryNodes = entryNodes;
        this.names = names;
    }

    /** The peer listens on this endpoint now. */
    void open(Endpoint listening) {
        context.runOnContext(here -> {
            reached = listening;
            start();
        });
    }

    private void start() {
        if (isStarted || isClosed) {
            return;
        }
        isStarted = true;
        Endpoint listening = reached;
        String host = listening == null || listening.host().equals("::") ? ANY_IPV4 : listening.host();
        int port = listening == null ? 0 : listening.port();
        ListenAddress.bind(vertx, host, address -> bind(address, port), () -> isClosed)
                .onFailure(failure -> {
                    isStarted = false;
                    fail(SourceReason.NOT_LISTENING, "no UDP port can be opened: " + failure.getMessage());
                });
    }

    private Future<?> bind(String address, int port) {
        if (isClosed) {
            return Future.succeededFuture();
        }
        if (socket != null) {
            socket.close();
        }
        DatagramSocket opened = vertx.createDatagramSocket().handler(this::received);
        socket = opened;
        return opened.listen(port, address)
                .recover(taken -> {
                    remark = "UDP port " + port + " is in use, so another one was taken";
                    return opened.listen(0, address);
                })
                .onSuccess(bound -> begin(port));
    }

    /** Announces the peer at once, because its address may be a new one. */
    void reopen() {
        context.runOnContext(here -> search());
    }

    private void begin(int announcedPort) {
        node = new DhtNode(
                new DhtNode.Settings(swarm, announcedPort, reached == null),
                new SecureRandom(),
                this::send,
                this::found,
                millis());
        search();
    }

    /** Searches for peers, beginning at the entry nodes as long as few others are known. */
    Future<Event.SeedAnswered> ask() {
        Promise<Event.SeedAnswered> answer = Promise.promise();
        context.runOnContext(here -> {
            asked.add(answer);
            if (node == null) {
                start();
            } else {
                search();
            }
        });
        return answer.future();
    }

    private void search() {
        resolveEntryNodes().onComplete(all -> {
            DhtNode running = node;
            if (running != null) {
                running.search(millis());
                schedule(running);
            }
        });
    }

    private Future<?> resolveEntryNodes() {
        List<Endpoint> known = new ArrayList<>();
        List<Future<Boolean>> lookups = entryNodes.stream()
                .map(entry -> resolved(entry).map(known::addAll))
                .toList();
        Future<?> resolved = lookups.isEmpty() ? Future.succeededFuture() : Future.join(lookups);
        return resolved.andThen(all -> {
            if (node != null) {
                node.setEntryNodes(known);
            }
        });
    }

    private Future<List<Endpoint>> resolved(Endpoint entry) {
        return names.resolve(vertx, entry.host())
                .map(addresses -> addresses.stream()
                        .filter(Inet4Address.class::isInstance)
                        .map(address -> new Endpoint(address.getHostAddress(), entry.port()))
                        .toList())
                .onSuccess(usable -> remark =
                        usable.isEmpty() ? entry.host() + " has no IPv4 address, which the hash table needs" : remark)
                .onFailure(unknown -> remark = entry.host() + " is an unknown name");
    }

    private void schedule(DhtNode running) {
        vertx.cancelTimer(timer);
        timer = vertx.setTimer(Math.max(1, running.nextDeadlineMillis() - millis()), now -> {
            running.wake(millis());
            schedule(running);
        });
    }

    private void send(Endpoint to, byte[] datagram) {
        DatagramSocket open = socket;
        if (open != null && DhtCodec.isIpv4(to)) {
            Future<Void> sent = open.send(Buffer.buffer(datagram), to.port(), to.host());
            sent.onFailure(unreachable -> {}); // the node notices that no answer comes
        }
    }

    private void received(DatagramPacket packet) {
        DhtNode running = node;
        if (running != null && packet.sender().port() > 0) {
            Endpoint from =
                    new Endpoint(packet.sender().hostAddress(), packet.sender().port());
            running.received(from, packet.data().getBytes(), millis());
            schedule(running);
        }
    }

    private void found(List<Endpoint> peers, int nodes) {
        resolveEntryNodes(); // for the next search, which the node starts by itself
        List<Endpoint> others =
                peers.stream().filter(peer -> !peer.equals(reached)).toList();
        boolean isAlone = nodes == 0 && others.isEmpty();
        if (isAlone && !entryNodes.isEmpty()) {
            fail(SourceReason.NO_ANSWER, "no node of the hash table answers" + (remark.isEmpty() ? "" : "; " + remark));
            return;
        }
        String text = isAlone ? "this is the first node, others may join through it" : remark;
        List<Endpoint> hints = others.subList(0, Math.min(others.size(), Event.SeedAnswered.ANSWERS_MAX));
        take().forEach(answer -> answer.complete(new Event.SeedAnswered(Seed.DHT, hints, List.of(), text)));
    }

    private void fail(SourceReason reason, String text) {
        take().forEach(answer -> answer.fail(new SeedFailure(reason, text)));
    }

    private List<Promise<Event.SeedAnswered>> take() {
        List<Promise<Event.SeedAnswered>> waiting = List.copyOf(asked);
        asked.clear();
        return waiting;
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    Future<Void> close() {
        Promise<Void> closed = Promise.promise();
        context.runOnContext(here -> {
            isClosed = true;
            node = null;
            vertx.cancelTimer(timer);
            asked.clear();
            if (socket == null) {
                closed.complete();
            } else {
                socket.close().onComplete(closed);
            }
        });
        return closed.future();
    }
}
