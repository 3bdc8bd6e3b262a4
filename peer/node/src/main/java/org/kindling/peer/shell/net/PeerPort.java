package org.kindling.peer.shell.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.impl.VertxHandler;
import io.vertx.core.net.impl.tcp.NetSocketImpl;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The listening port of a peer: accepts connections and, once it is {@linkplain #share shared}, also makes some. Runs
 * on one event loop.
 *
 * <p>Rationale for Netty's bootstraps: the server of Vert.x hides its socket, and its client binds no local port.
 */
public final class PeerPort {
    private final ContextInternal context;
    private final Consumer<NetSocketInternal> accepted;
    private final Set<Channel> connections = new LinkedHashSet<>();
    private volatile @Nullable Channel listener;
    private volatile @Nullable InetSocketAddress shared;

    PeerPort(Context context, Consumer<NetSocketInternal> accepted) {
        this.context = (ContextInternal) context;
        this.accepted = accepted;
    }

    /** Replaces an earlier listener, and returns the bound port. */
    Future<Integer> listen(InetSocketAddress address) {
        ChannelFuture binding = new ServerBootstrap()
                .group(context.nettyEventLoop())
                .channelFactory(context.owner().transport().serverChannelFactory(false))
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOCATOR, VertxByteBufAllocator.POOLED_ALLOCATOR)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel caller) {
                        track(caller);
                        context.dispatch(socket(caller), accepted::accept);
                    }
                })
                .bind(address);
        Channel earlier = listener;
        if (earlier != null && earlier.isOpen()) {
            Connections.on(earlier);
        }
        listener = binding.channel();
        return outcome(binding).map(bound -> {
            if (isShared()) {
                share();
            }
            return ((InetSocketAddress) bound.localAddress()).getPort();
        });
    }

    /**
     * Lets connections leave from this port. Any thread.
     *
     * <p>Rationale for setting SO_REUSEPORT after the bind: a second peer, which binds without it, is still refused.
     *
     * @return false if it does not listen, or if the system cannot share a port, as Windows
     */
    public boolean share() {
        Channel channel = listener;
        if (channel != null && channel.isActive() && channel.config().setOption(reusePort(channel), true)) {
            shared = (InetSocketAddress) channel.localAddress();
        }
        return isShared();
    }

    /** The bound address and port; it must listen. */
    public InetSocketAddress address() {
        return (InetSocketAddress) Objects.requireNonNull(listener).localAddress();
    }

    boolean isShared() {
        return shared != null;
    }

    private static ChannelOption<Boolean> reusePort(Channel listener) {
        return listener instanceof AbstractNioChannel
                ? NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT)
                : UnixChannelOption.SO_REUSEPORT;
    }

    /** Whether connections can leave from this port to addresses of that family. */
    public boolean connectsTo(boolean isIpv6) {
        InetSocketAddress local = shared;
        return local != null
                && (local.getAddress().isAnyLocalAddress() || local.getAddress() instanceof Inet6Address == isIpv6);
    }

    /**
     * Connects from this port; fails while the same two endpoints have a connection.
     *
     * @param cancelled ends the try if it completes first
     * @return a channel from which nothing is read yet; closing it resets the connection
     */
    public Future<Channel> connect(InetSocketAddress remote, Future<?> cancelled) {
        Channel channel = listener;
        InetSocketAddress local = shared;
        if (channel == null || local == null || !channel.isOpen() || cancelled.isComplete()) {
            return Future.failedFuture(new BindException("no connection can leave from the listening port"));
        }
        ChannelFuture connecting = new Bootstrap()
                .group(context.nettyEventLoop())
                .channelFactory(context.owner().transport().channelFactory(false))
                .disableResolver()
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(reusePort(channel), true)
                .option(ChannelOption.SO_LINGER, 0)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.ALLOCATOR, VertxByteBufAllocator.POOLED_ALLOCATOR)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(remote, local);
        track(connecting.channel());
        cancelled.onComplete(over -> {
            if (!connecting.isDone()) {
                Connections.on(connecting.channel());
            }
        });
        return outcome(connecting);
    }

    private Future<Channel> outcome(ChannelFuture operation) {
        Promise<Channel> outcome = context.promise();
        operation.addListener(done -> outcome.complete(done.isSuccess() ? operation.channel() : null, done.cause()));
        return outcome.future();
    }

    private void track(Channel channel) {
        connections.add(channel);
        channel.closeFuture().addListener(closed -> connections.remove(channel));
    }

    /** The channel as a socket of Vert.x. */
    @SuppressWarnings("NullAway") // without TLS and metrics of Vert.x
    NetSocketInternal socket(Channel channel) {
        VertxHandler<NetSocketImpl> handler =
                VertxHandler.create(last -> new NetSocketImpl(context, last, null, null, null, false));
        channel.pipeline().addLast("handler", handler);
        return handler.getConnection();
    }

    /** Runs a task once the sockets that were just closed are released, which NIO does at its next select. */
    @SuppressWarnings("FutureReturnValueIgnored") // never cancelled
    public void whenReleased(Runnable task) {
        context.nettyEventLoop().execute(() -> context.nettyEventLoop().schedule(task, 1, TimeUnit.MILLISECONDS));
    }

    /** Stops listening, and closes all connections of this port without sending what is queued. */
    Future<Void> close() {
        Promise<Void> closed = context.promise();
        context.execute(() -> {
            List.copyOf(connections).forEach(Connections::atOnce);
            Channel channel = listener;
            if (channel == null || !channel.isOpen()) {
                closed.complete();
            } else {
                channel.close().addListener(done -> whenReleased(closed::complete));
            }
        });
        return closed.future();
    }
}
