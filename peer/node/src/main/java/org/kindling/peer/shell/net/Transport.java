package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.http.ListenAddress;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.simulation.SimulatedRouter;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.Frame;
import org.kindling.protocol.wire.internal.SplitFrame;

/**
 * All sockets of one peer. All calls and all events run on the event loop of the context given at construction.
 *
 * <p>The caller limits the number of links. This class limits what the caller does not see: inbound connections whose
 * node key is not proven, relayed HTTP connections, and queued output.
 */
public final class Transport {
    /** An ordinary dial sends its first bytes sooner. */
    private static final long OTHER_PORT_MILLIS = 500;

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
    private final PeerPort port;
    private final Map<InetSocketAddress, HolePunch> punches = new LinkedHashMap<>();
    /** Accepted connections on which nothing has arrived yet: the other end may have begun a punch before this one. */
    private final Map<InetSocketAddress, NetSocketInternal> silent = new LinkedHashMap<>();

    private @Nullable SimulatedRouter router;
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
        this(
                vertx,
                context,
                new TlsUpgrade(node, handshakes, limits.handshakeMillis(), /* prefersNative= */ true),
                magic,
                limits,
                wayOut,
                clock,
                events);
    }

    Transport(
            Vertx vertx,
            Context context,
            TlsUpgrade tls,
            int magic,
            NetLimits limits,
            WayOut wayOut,
            Supplier<Instant> clock,
            Consumer<Event> events) {
        this.vertx = vertx;
        this.context = context;
        this.magic = magic;
        this.limits = limits;
        this.clock = clock;
        this.events = events;
        this.tls = tls;
        this.handshakeLimiter = new HandshakeLimiter(limits, tls::openInboundTasks, System.nanoTime());
        this.httpPassthrough = new HttpPassthrough(limits);
        this.wayOut = wayOut;
        this.client = vertx.createNetClient(
                new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true).setRegisterWriteHandler(false));
        this.sameKeyWatch = new SameKeyWatch(
                vertx,
                dial -> start(new Action.Dial(dial.link(), dial.endpoint(), dial.expected(), dial.timeoutMillis())));
        this.port = new PeerPort(context, this::filter);
    }

    /** Runs the listener whenever another process proves the node key of this peer. No link is made with it. */
    public void onSameKey(Runnable listener) {
        sameKeyWatch.tell(listener);
    }

    /**
     * @param number 0 for any free port
     * @return the bound port
     */
    public Future<Integer> listen(String host, int number) {
        AtomicInteger actual = new AtomicInteger(number);
        Future<String> own = wayOut.names() == NameResolver.system()
                ? Future.succeededFuture(host)
                : wayOut.names()
                        .resolve(vertx, host)
                        .map(addresses -> addresses.get(0).getHostAddress());
        return own.compose(name -> ListenAddress.bind(
                        vertx,
                        name,
                        address -> port.listen(new InetSocketAddress(address, actual.get()))
                                .onSuccess(actual::set),
                        () -> isClosed))
                .map(bound -> actual.get());
    }

    /** The listening port; it must be shared before a punch or a dial from it. */
    public PeerPort port() {
        return port;
    }

    /** From now on admits only connections from endpoints that were dialled from the listening port. */
    public void simulateRouter() {
        router = new SimulatedRouter();
    }

    private void filter(NetSocketInternal socket) {
        if (router == null) {
            accept(socket);
        } else {
            router.filter(socket.channelHandlerContext().channel(), () -> accept(socket));
        }
    }

    private void accept(NetSocketInternal socket) {
        Channel caller = socket.channelHandlerContext().channel();
        InetSocketAddress remote = (InetSocketAddress) caller.remoteAddress();
        HolePunch punch = punches.get(remote);
        if (punch != null && punch.isWaiting()) {
            punch.take(socket);
        } else if (isClosed || !handshakeLimiter.admits(caller, System.nanoTime())) {
            Connections.on(caller);
        } else if (httpPassthrough.isOpen() || port.isShared()) {
            silent.put(remote, socket);
            if (!punches.isEmpty()) {
                handOverLater(remote);
            }
            ProtocolDetector.of(socket, limits.handshakeMillis())
                    .onComplete(detected -> silent.remove(remote, socket))
                    .onFailure(refused ->
                            handshakeLimiter.refuse(caller, ConnectionFailureText.of(refused), System.nanoTime()))
                    .onSuccess(protocol -> serve(socket, protocol));
        } else {
            secure(socket, caller);
        }
    }

    private void serve(NetSocketInternal socket, ProtocolDetector.Protocol protocol) {
        Channel caller = socket.channelHandlerContext().channel();
        if (protocol == ProtocolDetector.Protocol.TLS) {
            secure(socket, caller);
        } else {
            relay(caller);
        }
    }

    private void relay(Channel caller) {
        if (httpPassthrough.admits(caller)) {
            handshakeLimiter.leave(caller);
        } else {
            handshakeLimiter.refuse(caller, "HTTP is not served, or has too many connections", System.nanoTime());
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
        OutboundDial outboundDial = start(dial);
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
        if (router != null && dial.mode() != Action.Dial.Mode.ORDINARY) {
            router.sentTo(dial.endpoint());
        }
    }

    private OutboundDial start(Action.Dial dial) {
        int remotePort = dial.endpoint().port();
        int timeoutMillis = (int) Math.min(dial.timeoutMillis(), Integer.MAX_VALUE);
        OutboundDial.Connector connector = switch (dial.mode()) {
            case ORDINARY ->
                (address, over, secure) -> client.connect(
                                wayOut.connect(dial.endpoint(), address).setTimeout(timeoutMillis))
                        .compose(plain -> secure.apply((NetSocketInternal) plain));
            case FROM_LISTENING_PORT ->
                (address, over, secure) -> port.connect(new InetSocketAddress(address, remotePort), over)
                        .compose(channel -> secure.apply(port.socket(channel)));
            case PUNCH ->
                (address, over, secure) ->
                        punch(new InetSocketAddress(address, remotePort), Direction.OUTBOUND, over, secure);
        };
        return OutboundDial.start(vertx, connector, wayOut, tls, dial);
    }

    /** Replaces an earlier punch to the same endpoint, which might take the connection in the other TLS role. */
    private <T> Future<T> punch(
            InetSocketAddress remote, Direction direction, Future<?> over, Function<NetSocketInternal, Future<T>> use) {
        HolePunch punch = new HolePunch(vertx, port, remote, direction);
        HolePunch earlier = punches.put(remote, punch);
        if (earlier != null) {
            earlier.stop();
        }
        Future<T> result = punch.run(use);
        handOver(remote, punch);
        silent.keySet().stream()
                .filter(from -> punch.isClientWaitingFor(from.getAddress()))
                .forEach(this::handOverLater);
        over.onComplete(done -> {
            punches.remove(remote, punch);
            punch.stop();
        });
        return result;
    }

    /** Gives the punch the accepted connection from this endpoint, if nothing has arrived on it. */
    private void handOver(InetSocketAddress from, HolePunch punch) {
        NetSocketInternal socket = silent.remove(from);
        if (socket != null
                && ProtocolDetector.cancelIfSilent(
                        socket.channelHandlerContext().channel())) {
            handshakeLimiter.leave(socket.channelHandlerContext().channel());
            punch.take(socket);
        }
    }

    /**
     * A connection from another port of a punched host that stays silent is its hole. Rationale: a router with random
     * ports still reaches a peer that accepts connections.
     */
    private void handOverLater(InetSocketAddress from) {
        vertx.setTimer(
                OTHER_PORT_MILLIS,
                due -> punches.values().stream()
                        .filter(punch -> punch.isClientWaitingFor(from.getAddress()))
                        .findFirst()
                        .ifPresent(punch -> handOver(from, punch)));
    }

    /** Punches as the TLS server; {@link Event.Connected} follows if an inbound link results. */
    public void openHole(Action.OpenHole hole) {
        InetAddress address =
                NetUtil.createInetAddressFromIpAddressString(hole.endpoint().host());
        if (isClosed || address == null) {
            return;
        }
        Timer over = vertx.timer(hole.timeoutMillis());
        punch(
                        new InetSocketAddress(address, hole.endpoint().port()),
                        Direction.INBOUND,
                        over,
                        socket -> awaitClient(socket, over))
                .onComplete(ended -> over.cancel());
        if (router != null) {
            router.sentTo(hole.endpoint());
        }
    }

    /** @return fails if nothing arrives; that counts as no refusal, because this end has asked for the connection */
    private Future<ProtocolDetector.Protocol> awaitClient(NetSocketInternal socket, Future<?> over) {
        Channel channel = socket.channelHandlerContext().channel();
        if (!handshakeLimiter.admits(channel, System.nanoTime())) {
            return Future.failedFuture("too many handshakes");
        }
        Future<ProtocolDetector.Protocol> detected = ProtocolDetector.of(socket, limits.handshakeMillis());
        over.onComplete(late -> {
            if (!detected.isComplete()) {
                Connections.atOnce(channel);
            }
        });
        return detected.onSuccess(protocol -> serve(socket, protocol)).onFailure(nothing -> {
            handshakeLimiter.leave(channel);
            Connections.atOnce(channel);
        });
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

    /**
     * Queues a message for a link; it is sent with the next {@link #flush}. Does nothing if the link is closed. A piece
     * from the {@link PiecePool} returns there, so it can be sent only once.
     */
    @SuppressWarnings("ReferenceEquality") // one message for many links is encoded once
    public void send(LinkId link, Message message) {
        LinkSocket socket = links.get(link);
        if (socket == null) {
            return;
        }
        if (message instanceof Message.Files files && files.step() instanceof FileStep.Delivery delivery) {
            socket.queue(SplitFrame.head(magic, delivery));
            socket.queue(delivery.bytes().unwrap());
        } else {
            if (message != lastSent) {
                lastFrame = Frame.of(magic, message);
                lastSent = message;
            }
            socket.queue(lastFrame);
        }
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
        List.copyOf(punches.values()).forEach(HolePunch::stop);
        return Future.join(down).transform(ended -> port.close()).eventually(client::close);
    }

    /** Closes all connections at once, without sending what is queued, and stops listening. */
    public void drop() {
        isClosed = true;
        sameKeyWatch.close();
        List<LinkSocket> all = List.copyOf(links.values());
        links.clear();
        all.forEach(LinkSocket::drop);
        List.copyOf(dials.keySet()).forEach(this::close);
        List.copyOf(punches.values()).forEach(HolePunch::stop);
        port.close();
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
