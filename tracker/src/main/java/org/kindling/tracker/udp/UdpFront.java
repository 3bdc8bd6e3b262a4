package org.kindling.tracker.udp;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.IoEventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.UdpRequests;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.front.TrackerMetrics;
import org.kindling.tracker.front.TrackerMetrics.Ignored;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The UDP server of the tracker (BEP 15).
 *
 * <p>Opened, used and closed on one Vert.x context, whose event loop also owns the directory. Datagrams are answered
 * one after another. Those that arrive faster wait in the receive buffer of the system and are lost when it is full;
 * clients retry.
 *
 * <p>Uses a Netty channel on that event loop instead of a Vert.x socket. Rationale: up to 32 datagrams are read and
 * answered together (with epoll in one system call each way), without allocating promises or resolving names.
 */
public final class UdpFront {
    private static final Logger LOG = LoggerFactory.getLogger(UdpFront.class);
    private static final long NO_TIMER = -1;
    private static final int SECRET_BYTES = 32;
    private static final int WAITING_BYTES = 1 << 20;
    private static final long ADDRESSES_MILLIS = 30_000;

    /** One byte more than the longest request, so that longer ones are detected. */
    private static final int DATAGRAM_BYTES = UdpRequests.BYTES_MAX + 1;

    /** Datagrams read before replies are sent. Other tasks of the event loop wait for this long. */
    private static final int DATAGRAMS_PER_READ = 32;

    private final Channel channel;
    private final AddressSockets sockets;
    private final Vertx vertx;
    private long addressTimer = NO_TIMER;

    private UdpFront(Channel channel, AddressSockets sockets, Vertx vertx) {
        this.channel = channel;
        this.sockets = sockets;
        this.vertx = vertx;
    }

    /** Starts to listen; fails if the address cannot be bound. */
    public static Future<UdpFront> open(
            Vertx vertx,
            Directory directory,
            TrackerMetrics metrics,
            UdpLimits limits,
            InstantSource clock,
            String host,
            int port) {
        Bytes secret = Bytes.random(new SecureRandom(), SECRET_BYTES);
        UdpRequestHandler requestHandler = new UdpRequestHandler(directory, metrics, limits, secret);
        VertxInternal internal = (VertxInternal) vertx;
        ContextInternal context = internal.getOrCreateContext();
        InetSocketAddress place = new InetSocketAddress(host, port);
        EventLoop loop = context.nettyEventLoop();
        AddressSockets sockets = new AddressSockets(
                address -> bind(loop, address, true, new DatagramHandler(requestHandler, metrics, clock, null)));
        boolean isEverywhere = !place.isUnresolved() && place.getAddress().isAnyLocalAddress();
        ChannelFuture bound =
                bind(loop, place, isEverywhere, new DatagramHandler(requestHandler, metrics, clock, sockets));
        return toFuture(context, bound).map(open -> {
            UdpFront front = new UdpFront(bound.channel(), sockets, vertx);
            if (isEverywhere && bound.channel() instanceof EpollDatagramChannel) {
                front.followAddresses();
            }
            return front;
        });
    }

    /** Addresses of a machine change, for example daily with privacy extensions (RFC 8981). */
    private void followAddresses() {
        updateAddresses();
        addressTimer = vertx.setPeriodic(ADDRESSES_MILLIS, timer -> updateAddresses());
    }

    private void updateAddresses() {
        vertx.executeBlocking(UdpFront::ownAddresses)
                .onSuccess(own -> channel.eventLoop().execute(() -> sockets.updateIpv6(own, port())));
    }

    private static List<InetAddress> ownAddresses() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .toList();
    }

    /** @param isShared whether other sockets of this server use the port, too */
    private static ChannelFuture bind(
            EventLoop loop, InetSocketAddress place, boolean isShared, DatagramHandler handler) {
        DatagramChannel channel = channel(loop, place);
        if (isShared && channel instanceof EpollDatagramChannel) {
            channel.config().setOption(EpollChannelOption.SO_REUSEPORT, true);
            channel.config().setOption(EpollChannelOption.IP_RECVORIGDSTADDR, true);
        }
        ChannelFuture bound = new Bootstrap()
                .group(loop)
                .channelFactory(() -> channel)
                .handler(handler)
                .option(ChannelOption.SO_RCVBUF, WAITING_BYTES)
                .bind(place);
        configureBatchReads(channel);
        return bound;
    }

    public int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    public Future<Void> close() {
        vertx.cancelTimer(addressTimer);
        channel.eventLoop().execute(sockets::close);
        return toFuture(((VertxInternal) vertx).getOrCreateContext(), channel.close());
    }

    /**
     * Uses both address families for the wildcard address, and otherwise only the one that is needed: an IPv6 socket
     * has to map every IPv4 address.
     */
    private static DatagramChannel channel(EventLoop loop, InetSocketAddress place) {
        boolean isLinux = loop instanceof IoEventLoop io && io.isIoType(EpollIoHandler.class);
        if (place.isUnresolved() || place.getAddress().isAnyLocalAddress()) {
            return isLinux ? new EpollDatagramChannel() : new NioDatagramChannel();
        }
        SocketProtocolFamily family =
                place.getAddress() instanceof Inet6Address ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET;
        return isLinux ? new EpollDatagramChannel(family) : new NioDatagramChannel(family);
    }

    private static void configureBatchReads(DatagramChannel channel) {
        int readBytes = DATAGRAM_BYTES;
        if (channel instanceof EpollDatagramChannel) {
            channel.config().setOption(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, DATAGRAM_BYTES);
            readBytes = DATAGRAMS_PER_READ * DATAGRAM_BYTES;
        }
        channel.config()
                .setRecvByteBufAllocator(
                        new FixedRecvByteBufAllocator(readBytes).maxMessagesPerRead(DATAGRAMS_PER_READ));
    }

    private static Future<Void> toFuture(ContextInternal context, ChannelFuture under) {
        Promise<Void> promise = context.promise();
        under.addListener(over -> {
            if (over.isSuccess()) {
                promise.complete();
            } else {
                promise.fail(over.cause());
            }
        });
        return promise.future();
    }

    /** Answers datagrams. Replies to datagrams that were read together are sent together. */
    private static final class DatagramHandler extends SimpleChannelInboundHandler<DatagramPacket> {
        private final UdpRequestHandler requestHandler;
        private final TrackerMetrics metrics;
        private final InstantSource clock;
        private final @Nullable AddressSockets sockets;

        /** @param sockets for replies, if this one is bound to all addresses */
        DatagramHandler(
                UdpRequestHandler requestHandler,
                TrackerMetrics metrics,
                InstantSource clock,
                @Nullable AddressSockets sockets) {
            this.requestHandler = requestHandler;
            this.metrics = metrics;
            this.clock = clock;
            this.sockets = sockets;
        }

        /**
         * The write uses a void promise, which reports failures to {@link #exceptionCaught}.
         *
         * <p>While the send buffer is full, requests are dropped. Rationale: if the outbound link is slower than the
         * inbound one, replies must not fill the memory; clients retry.
         */
        @Override
        @SuppressWarnings("FutureReturnValueIgnored")
        protected void channelRead0(ChannelHandlerContext channel, DatagramPacket packet) {
            if (!channel.channel().isWritable()) {
                metrics.ignored(Ignored.BUSY);
                return;
            }
            InetSocketAddress sender = packet.sender();
            byte[] request = new byte[packet.content().readableBytes()];
            packet.content().readBytes(request);
            SeenHost seen = new SeenHost(Bytes.wrap(sender.getAddress().getAddress()));
            Optional<byte[]> answer = requestHandler.answer(request, seen, clock.millis());
            if (answer.isPresent()) {
                ByteBuf content = channel.alloc().directBuffer(answer.get().length);
                send(channel, new DatagramPacket(content.writeBytes(answer.get()), sender), packet.recipient());
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored")
        private void send(ChannelHandlerContext channel, DatagramPacket reply, @Nullable InetSocketAddress asked) {
            Optional<ChannelFuture> socket = sockets == null || asked == null || isBoundTo(channel, asked)
                    ? Optional.empty()
                    : sockets.at(asked);
            if (socket.isEmpty()) {
                channel.write(reply, channel.voidPromise());
                return;
            }
            socket.get().addListener((ChannelFuture bound) -> {
                if (bound.isSuccess()) {
                    bound.channel().writeAndFlush(reply, bound.channel().voidPromise());
                } else {
                    channel.writeAndFlush(reply, channel.voidPromise());
                }
            });
        }

        private static boolean isBoundTo(ChannelHandlerContext channel, InetSocketAddress asked) {
            return channel.channel().localAddress() instanceof InetSocketAddress own
                    && own.getAddress().equals(asked.getAddress());
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext channel) {
            channel.flush();
        }

        /**
         * An {@link IOException} means that the source address, possibly forged, is unreachable. Any other exception is
         * a bug.
         */
        @Override
        public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
            if (cause instanceof IOException) {
                LOG.debug("could not send the reply to a datagram", cause);
            } else {
                LOG.error("internal error while answering a datagram", cause);
                metrics.ignored(Ignored.OUR_MISTAKE);
            }
        }
    }
}
