package org.kindling.peer.shell.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Relays inbound connections that speak HTTP to a server on a loopback port of this machine. Not thread-safe.
 *
 * <p>Each connection to the server starts with a PROXY header (HAProxy's protocol, version 1) that names the client's
 * address. Rationale: to the server, all connections come from this machine, but its counts and answers depend on the
 * client's own address.
 */
final class HttpPassthrough {
    private static final String LOOPBACK = "127.0.0.1";

    private final NetLimits limits;
    private final Map<Channel, TcpRelay> relays = new LinkedHashMap<>();
    private boolean isOpen;
    private int port;

    HttpPassthrough(NetLimits limits) {
        this.limits = limits;
    }

    /** @param loopbackPort where new connections are relayed to from now on */
    void open(int loopbackPort) {
        isOpen = true;
        port = loopbackPort;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Disconnects the server from all clients; they still receive what it has sent. */
    void close() {
        isOpen = false;
        List.copyOf(relays.values()).forEach(TcpRelay::closeServer);
    }

    /**
     * As {@link #close}, and completes when all clients are disconnected, {@code farewellMillis} from now at the
     * latest.
     */
    Future<Void> shutdown() {
        close();
        List<Future<?>> down = new ArrayList<>();
        for (Channel caller : List.copyOf(relays.keySet())) {
            Promise<Void> closed = Promise.promise();
            caller.closeFuture().addListener(done -> closed.complete());
            down.add(closed.future());
            Connections.atLatest(caller, limits.farewellMillis());
            Connections.on(caller);
        }
        return Future.join(down).mapEmpty();
    }

    /** Disconnects all clients at once. */
    void drop() {
        isOpen = false;
        List.copyOf(relays.values()).forEach(TcpRelay::close);
    }

    /**
     * Takes over a connection, unless it is closed or there are too many. Called on its event loop, before the first
     * bytes are passed down its pipeline.
     */
    boolean admits(Channel caller) {
        if (!isOpen
                || relays.size() >= limits.annexMax()
                || !caller.isActive()
                || !(caller instanceof DuplexChannel duplex)
                || !(caller.remoteAddress() instanceof InetSocketAddress remote)
                || !(caller.localAddress() instanceof InetSocketAddress local)) {
            return false;
        }
        Channel server = new Bootstrap()
                .group(caller.eventLoop())
                .channel(caller.getClass())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(limits.handshakeMillis(), Integer.MAX_VALUE))
                .handler(new ChannelInboundHandlerAdapter())
                .connect(LOOPBACK, port)
                .channel();
        TcpRelay tcpRelay = new TcpRelay(duplex, (DuplexChannel) server, limits.stallMillis());
        relays.put(caller, tcpRelay);
        caller.closeFuture().addListener(closed -> relays.remove(caller));
        server.write(ByteBufUtil.writeAscii(server.alloc(), proxyHeader(remote, local)))
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        tcpRelay.close();
                    }
                });
        return true;
    }

    static String proxyHeader(InetSocketAddress caller, InetSocketAddress called) {
        String family = caller.getAddress() instanceof Inet4Address ? "TCP4" : "TCP6";
        return "PROXY " + family + " " + NetUtil.toAddressString(caller.getAddress()) + " "
                + NetUtil.toAddressString(called.getAddress()) + " " + caller.getPort() + " " + called.getPort()
                + "\r\n";
    }
}
