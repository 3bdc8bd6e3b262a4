package org.kindling.peer.shell.tracker;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.AddressRace;
import org.kindling.peer.shell.net.AddressWatch;
import org.kindling.peer.shell.net.ConnectionFailureText;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.peer.shell.net.PeerPort;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.traversal.Signal;

/** The signalling channels of one peer. All calls and all events run on the event loop of its listening port. */
public final class SignallingClient {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final ContextInternal context;
    private final PeerPort port;
    private final NameResolver names;
    private final Consumer<Event> events;
    private final Map<SignalChannel, SignallingSocket> sockets = new LinkedHashMap<>();
    /** Created for the first https URL. Rationale: it keeps all trusted certificates of the system in memory. */
    private @Nullable Future<SslContext> tls;

    /** @param events receives {@link Event.SignalReceived} and {@link Event.SignallingClosed} */
    public SignallingClient(Context context, PeerPort port, NameResolver names, Consumer<Event> events) {
        this.context = (ContextInternal) context;
        this.port = port;
        this.names = names;
        this.events = events;
    }

    /** Opens the channel; one that is open already is replaced. */
    public void open(SignalChannel channel) {
        close(channel);
        SignallingSocket socket = new SignallingSocket(signal -> tell(new Event.SignalReceived(channel, signal)));
        sockets.put(channel, socket);
        socket.ended()
                .onFailure(failure -> port.whenReleased(() -> {
                    if (sockets.remove(channel, socket)) {
                        boolean isUnsupported = failure instanceof SignallingSocket.Unsupported;
                        tell(new Event.SignallingClosed(
                                channel,
                                ConnectionFailureText.of(failure),
                                isUnsupported,
                                failure instanceof SignallingSocket.UpgradeLost));
                    }
                }));
        try {
            connect(socket, TrackerUrl.parse(channel.tracker()), channel.isIpv6())
                    .onFailure(socket::end);
        } catch (IllegalArgumentException invalid) {
            socket.end(new SignallingSocket.Unsupported(String.valueOf(invalid.getMessage())));
        }
    }

    private void tell(Event event) {
        context.emit(event, events::accept);
    }

    private Future<?> connect(SignallingSocket socket, TrackerUrl url, boolean isIpv6) {
        URI uri = TrackerClient.below(url, Signal.PATH);
        boolean hasTls = "https".equalsIgnoreCase(uri.getScheme());
        int remotePort = url.port() > 0 ? url.port() : hasTls ? HTTPS_PORT : HTTP_PORT;
        Future<Optional<SslContext>> secured =
                hasTls ? tls().map(Optional::of) : Future.succeededFuture(Optional.empty());
        return secured.compose(trust -> names.resolve(context.owner(), url.host())
                .compose(addresses -> usable(addresses, isIpv6))
                .compose(addresses -> AddressRace.run(
                        context.owner(),
                        AddressRace.TCP_DELAY_MILLIS,
                        addresses,
                        (address, answered) -> port.connect(new InetSocketAddress(address, remotePort), socket.ended()),
                        SignallingSocket::discard))
                .onSuccess(connected -> socket.start(
                        connected, uri, trust.map(tls -> tls.newHandler(connected.alloc(), url.host(), remotePort)))));
    }

    /** Trusts the authorities that Java trusts, as announces do. */
    private Future<SslContext> tls() {
        if (tls == null) {
            tls = context.executeBlocking(
                    () -> SslContextBuilder.forClient()
                            .sslProvider(SslProvider.JDK)
                            .endpointIdentificationAlgorithm("HTTPS")
                            .build(),
                    false);
        }
        return tls;
    }

    private Future<List<InetAddress>> usable(List<InetAddress> addresses, boolean isIpv6) {
        String family = isIpv6 ? "IPv6" : "IPv4";
        List<InetAddress> ofFamily = addresses.stream()
                .filter(address -> address instanceof Inet6Address == isIpv6)
                .toList();
        if (ofFamily.isEmpty()) {
            return Future.failedFuture(new SignallingSocket.Unsupported("the tracker has no " + family + " address"));
        }
        return port.connectsTo(isIpv6) && (ofFamily.get(0).isLoopbackAddress() || hasAddress(isIpv6))
                ? Future.succeededFuture(ofFamily)
                : Future.failedFuture(
                        new SignallingSocket.Unsupported("this peer listens on no " + family + " address"));
    }

    private static boolean hasAddress(boolean isIpv6) {
        try {
            return AddressWatch.ofThisMachine().stream()
                    .anyMatch(own -> own instanceof Inet6Address == isIpv6
                            && !own.isLoopbackAddress()
                            && !own.isLinkLocalAddress());
        } catch (SocketException unknown) {
            return true;
        }
    }

    /** Does nothing if the channel is not open. */
    public void send(SignalChannel channel, Signal signal) {
        SignallingSocket socket = sockets.get(channel);
        if (socket != null) {
            socket.send(signal);
        }
    }

    /** No further event of that channel follows. */
    public void close(SignalChannel channel) {
        SignallingSocket socket = sockets.remove(channel);
        if (socket != null) {
            socket.end(new SocketException("no longer wanted"));
        }
    }

    /** Ends the channels that use one of these local addresses, which this machine no longer has. */
    public void cut(Set<InetAddress> lost) {
        List.copyOf(sockets.values()).stream()
                .filter(socket -> socket.usesAny(lost))
                .forEach(socket -> socket.end(new SocketException("this machine has lost its address")));
    }

    /** Closes all channels; no event follows. */
    public void close() {
        List.copyOf(sockets.keySet()).forEach(this::close);
    }
}
