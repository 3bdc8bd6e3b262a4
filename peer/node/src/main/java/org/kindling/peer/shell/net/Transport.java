package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.Frame;

/**
 * All sockets of one peer. All calls and all events run on the event loop of the context given at construction.
 *
 * <p>The caller limits the number of links. This class limits what the caller does not see: inbound connections whose
 * node key is not proven, relayed HTTP connections, and queued output.
 */
public final class Transport {
    private final Vertx vertx;
    private final Context context;
    private final int magic;
    private final NetLimits limits;
    private final Supplier<Instant> clock;
    private final Consumer<Event> events;
    private final TlsUpgrade tls;
    private final WayOut wayOut;
    private final NetClient client;
    private final HandshakeLimiter handshakeLimiter;
    private final HttpPassthrough httpPassthrough;
    private final Map<LinkId, LinkSocket> links = new LinkedHashMap<>();
    private final Map<LinkId, OutboundDial> dials = new LinkedHashMap<>();
    private final Set<LinkSocket> unflushed = new LinkedHashSet<>();
    private final LinkSocket.Listener listener = new LinkEvents();
    private final RecentFailures recentFailures = new RecentFailures();
    private final SameKeyWatch sameKeyWatch;
    private @Nullable NetServer server;
    private @Nullable Message lastSent;
    private byte[] lastFrame = new byte[0];
    private long inboundLinks;
    private final AtomicLong slowReadersClosed = new AtomicLong();
    private boolean isClosed;

    /**
     * @param context an event loop context; the constructor runs on it
     * @param magic of the network
     * @param handshakes runs the cryptography of handshakes
     * @param wayOut how outbound connections leave this machine
     * @param clock the time of the receiver of the events
     * @param events receives {@link Event.Connected}, {@link Event.Disconnected}, {@link Event.DialFailed},
     *     {@link Event.MessageReceived} and {@link Event.DecodeFailed}
     */
    public Transport(
            Vertx vertx,
            Context context,
            KeyPair node,
            int magic,
            NetLimits limits,
            Executor handshakes,
            WayOut wayOut,
            Supplier<Instant> clock,
            Consumer<Event> events) {
        this.vertx = vertx;
        this.context = context;
        this.magic = magic;
        this.limits = limits;
        this.clock = clock;
        this.events = events;
        this.tls = new TlsUpgrade(node, handshakes, limits.handshakeMillis());
        this.handshakeLimiter = new HandshakeLimiter(limits, tls::openInboundTasks, System.nanoTime());
        this.httpPassthrough = new HttpPassthrough(limits);
        this.wayOut = wayOut;
        this.client = vertx.createNetClient(
                new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true).setRegisterWriteHandler(false));
        this.sameKeyWatch = new SameKeyWatch(vertx, dial -> OutboundDial.start(vertx, client, wayOut, tls, dial));
    }

    /** Runs the listener whenever another process proves the node key of this peer. No link is made with it. */
    public void onSameKey(Runnable listener) {
        sameKeyWatch.tell(listener);
    }

    /**
     * @param port 0 for any free one
     * @return the bound port
     */
    public Future<Integer> listen(String host, int port) {
        NetServerOptions options = new NetServerOptions()
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setReuseAddress(true)
                .setRegisterWriteHandler(false);
        NetServer opened = vertx.createNetServer(options).connectHandler(this::accept);
        server = opened;
        return wayOut.names()
                .resolve(vertx, host)
                .compose(addresses ->
                        opened.listen(SocketAddress.inetSocketAddress(new InetSocketAddress(addresses.get(0), port))))
                .map(NetServer::actualPort);
    }

    private void accept(NetSocket plain) {
        NetSocketInternal socket = (NetSocketInternal) plain;
        Channel caller = socket.channelHandlerContext().channel();
        if (isClosed || !handshakeLimiter.admits(caller, System.nanoTime())) {
            Connections.on(caller);
            return;
        }
        Future<ProtocolDetector.Protocol> detected = httpPassthrough.isOpen()
                ? ProtocolDetector.of(socket, limits.handshakeMillis())
                : Future.succeededFuture(ProtocolDetector.Protocol.TLS);
        detected.onFailure(refused ->
                        handshakeLimiter.refuse(caller, ConnectionFailureText.of(refused), System.nanoTime()))
                .onSuccess(protocol -> {
                    if (protocol == ProtocolDetector.Protocol.TLS) {
                        secure(socket, caller);
                    } else {
                        relay(caller);
                    }
                });
    }

    private void relay(Channel caller) {
        if (httpPassthrough.admits(caller)) {
            handshakeLimiter.leave(caller);
        } else {
            handshakeLimiter.refuse(caller, "too many HTTP connections", System.nanoTime());
        }
    }

    private void secure(NetSocketInternal socket, Channel caller) {
        long acceptedNanos = System.nanoTime();
        tls.secure(socket, Direction.INBOUND)
                .onComplete(proven -> context.runOnContext(here -> {
                    if (proven.failed()) {
                        if (proven.cause() instanceof SameKeyException) {
                            sameKeyWatch.seen();
                        }
                        handshakeLimiter.refuse(caller, ConnectionFailureText.of(proven.cause()), System.nanoTime());
                    } else {
                        handshakeLimiter.leave(caller);
                        LinkId link = new LinkId(Direction.INBOUND, ++inboundLinks);
                        connected(link, socket, proven.result(), remoteEndpoint(socket), acceptedNanos);
                    }
                }));
    }

    /**
     * Relays inbound connections that speak HTTP instead of TLS to a server on this machine from now on, each with a
     * PROXY header that names the client's address. Before that, and after {@link #closeHttpPassthrough}, they are
     * refused. A second call sends new connections to the new port.
     */
    public void httpPassthrough(int loopbackPort) {
        if (!isClosed) {
            httpPassthrough.open(loopbackPort);
        }
    }

    /**
     * Refuses new HTTP connections, and disconnects the relayed ones once they have received what the server has sent.
     */
    public void closeHttpPassthrough() {
        httpPassthrough.close();
    }

    /**
     * Opens a link; answered by {@link Event.Connected} or {@link Event.DialFailed} within the timeout of the action.
     */
    public void dial(Action.Dial dial) {
        LinkId link = dial.link();
        long dialledNanos = System.nanoTime();
        OutboundDial outboundDial = OutboundDial.start(vertx, client, wayOut, tls, dial);
        dials.put(link, outboundDial);
        outboundDial
                .settled()
                .onComplete(settled -> context.runOnContext(here -> {
                    boolean isWanted = dials.remove(link) != null;
                    String target = dial.endpoint().toString();
                    if (settled.cause() instanceof SameKeyException) {
                        sameKeyWatch.answered(dial);
                    }
                    if (settled.failed() && isWanted) {
                        recentFailures.set(target, Optional.of(wayOut.failure(settled.cause(), target)));
                        events.accept(new Event.DialFailed(link, wayOut.inWords(settled.cause())));
                    } else if (settled.succeeded()) {
                        recentFailures.set(target, Optional.empty());
                        NetSocketInternal socket = settled.result().socket();
                        Endpoint remote = wayOut.isProxied() ? dial.endpoint() : remoteEndpoint(socket);
                        connected(link, socket, settled.result().key(), remote, dialledNanos);
                    }
                }));
    }

    /** The remote address of the socket; behind a proxy that is the proxy's. */
    private static Endpoint remoteEndpoint(NetSocketInternal socket) {
        SocketAddress remote = socket.remoteAddress();
        return new Endpoint(remote.hostAddress(), remote.port());
    }

    private void connected(LinkId link, NetSocketInternal socket, PublicKey key, Endpoint remote, long startedNanos) {
        Channel channel = socket.channelHandlerContext().channel();
        if (isClosed || !channel.isActive()) {
            Connections.on(channel);
            if (!isClosed && link.direction() == Direction.OUTBOUND) {
                events.accept(new Event.DialFailed(link, "the other end closed the connection at once"));
            }
            return;
        }
        LinkSocket opened = new LinkSocket(link, socket, magic, limits, listener);
        links.put(link, opened);
        Duration taken = Duration.ofNanos(System.nanoTime() - startedNanos);
        events.accept(
                new Event.Connected(link, key, remote, clock.get().minus(taken).toEpochMilli()));
        opened.open();
    }

    /** Queues a message for a link; it is sent with the next {@link #flush}. Does nothing if the link is closed. */
    public void send(LinkId link, Message message) {
        LinkSocket socket = links.get(link);
        if (socket == null) {
            return;
        }
        if (message != lastSent) {
            lastFrame = Frame.of(magic, message);
            lastSent = message;
        }
        socket.queue(lastFrame);
        unflushed.add(socket);
    }

    /** Sends all queued messages, one write for each link. */
    public void flush() {
        lastSent = null;
        lastFrame = new byte[0];
        if (unflushed.isEmpty()) {
            return;
        }
        List<LinkSocket> waiting = new ArrayList<>(unflushed);
        unflushed.clear();
        long now = System.nanoTime();
        waiting.forEach(socket -> socket.flush(now));
    }

    /** Sends what is queued, then closes the link; cancels a dial that is under way. No event follows. */
    public void close(LinkId link) {
        OutboundDial outboundDial = dials.remove(link);
        if (outboundDial != null) {
            outboundDial.abandon(new CancellationException("no longer wanted"));
        }
        LinkSocket socket = links.remove(link);
        if (socket != null) {
            unflushed.remove(socket);
            socket.closeGracefully();
        }
    }

    /**
     * Closes the links that use one of these local addresses, which this machine no longer has. No event follows.
     *
     * @return the closed links
     */
    public List<LinkId> cut(Set<InetAddress> lost) {
        List<LinkId> cut = new ArrayList<>();
        links.forEach((link, socket) -> {
            if (socket.localAddress().filter(lost::contains).isPresent()) {
                cut.add(link);
            }
        });
        for (LinkId link : cut) {
            LinkSocket socket = links.remove(link);
            if (socket != null) {
                unflushed.remove(socket);
                socket.drop();
            }
        }
        return cut;
    }

    /** Stops listening, closes every link as {@link #close} does, and completes when the last one is closed. */
    public Future<Void> shutdown() {
        isClosed = true;
        sameKeyWatch.close();
        List<Future<?>> down = new ArrayList<>();
        down.add(httpPassthrough.shutdown());
        links.values().forEach(socket -> down.add(socket.down()));
        List.copyOf(links.keySet()).forEach(this::close);
        List.copyOf(dials.keySet()).forEach(this::close);
        return Future.join(down)
                .transform(ended -> server == null ? Future.succeededFuture() : server.close())
                .eventually(client::close);
    }

    /** Closes all connections at once, without sending what is queued, and stops listening. */
    public void drop() {
        isClosed = true;
        sameKeyWatch.close();
        List<LinkSocket> all = List.copyOf(links.values());
        links.clear();
        all.forEach(LinkSocket::drop);
        List.copyOf(dials.keySet()).forEach(this::close);
        if (server != null) {
            server.close();
        }
        client.close();
        httpPassthrough.drop();
    }

    /** Size of all messages sent on a link; 0 if it is closed. */
    public long sentBytes(LinkId link) {
        LinkSocket socket = links.get(link);
        return socket == null ? 0 : socket.sentBytes();
    }

    /** The latest failures of dials; other connections of the peer may be added. Any thread. */
    public RecentFailures recentFailures() {
        return recentFailures;
    }

    /** Inbound connections that never became links; any thread. */
    public long strangersRefused() {
        return handshakeLimiter.refused();
    }

    /** Links closed because the other end did not read; any thread. */
    public long slowReadersClosed() {
        return slowReadersClosed.get();
    }

    /** Inbound connections whose node key is not proven yet. */
    int pendingHandshakes() {
        return handshakeLimiter.pending();
    }

    private final class LinkEvents implements LinkSocket.Listener {
        @Override
        public void happened(Event event) {
            events.accept(event);
        }

        @Override
        public void lost(LinkId link, String reason) {
            if (links.remove(link) != null) {
                events.accept(new Event.Disconnected(link, reason));
            }
        }

        @Override
        public void stuck(LinkId link) {
            slowReadersClosed.incrementAndGet();
            lost(link, "it does not read what is sent to it");
        }
    }
}
