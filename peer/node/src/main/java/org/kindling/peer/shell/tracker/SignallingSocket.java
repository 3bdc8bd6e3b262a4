package org.kindling.peer.shell.tracker;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.traversal.Signal;
import org.kindling.protocol.traversal.SignalCodec;

/**
 * The WebSocket (RFC 6455) of one signalling channel. Runs on one event loop.
 *
 * <p>A tracker is not trusted: the channel ends if it sends too much, or does not read.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the channel
final class SignallingSocket extends SimpleChannelInboundHandler<WebSocketFrame> {
    /** Far above the offers that a peer answers. */
    private static final int FRAMES_PER_SECOND = 100;

    private static final int FRAMES_BURST = 1_000;

    private final Consumer<Signal> signals;
    private final Promise<Void> ended = Promise.promise();
    private final TokenBucket frames = new TokenBucket(FRAMES_PER_SECOND, FRAMES_BURST, nowMillis());
    private @Nullable Channel channel;
    private boolean isUpgraded;

    /** Another try soon is useless. */
    static class Unsupported extends IOException {
        private static final long serialVersionUID = 1L;

        Unsupported(String reason) {
            super(reason);
        }
    }

    /** The tracker asks for the upgrade that this peer has sent. */
    static final class UpgradeLost extends Unsupported {
        private static final long serialVersionUID = 1L;

        UpgradeLost() {
            super("its reverse proxy drops WebSockets (HTTP status 426)");
        }
    }

    SignallingSocket(Consumer<Signal> signals) {
        this.signals = signals;
    }

    /** Fails with the reason when the channel ends. */
    Future<Void> ended() {
        return ended.future();
    }

    /** @param connected a channel that has not yet told its pipeline that it is active */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    void start(Channel connected, URI uri, Optional<SslHandler> tls) {
        if (ended().isComplete()) {
            discard(connected);
            return;
        }
        channel = connected;
        WebSocketClientProtocolConfig config = WebSocketClientProtocolConfig.newBuilder()
                .webSocketUri(uri)
                .generateOriginHeader(false)
                .maxFramePayloadLength(Signal.BYTES_MAX)
                .handleCloseFrames(false)
                .build();
        tls.ifPresent(handler -> connected.pipeline().addLast(handler));
        connected
                .pipeline()
                .addLast(
                        new HttpClientCodec(),
                        new StatusCheck(),
                        new HttpObjectAggregator(Signal.BYTES_MAX),
                        new IdleStateHandler(Signal.SILENCE_MILLIS_MAX, Signal.PING_MILLIS, 0, TimeUnit.MILLISECONDS),
                        new FrameLimit(),
                        new WebSocketClientProtocolHandler(config),
                        new WebSocketFrameAggregator(Signal.BYTES_MAX),
                        this);
    }

    void send(Signal signal) {
        write(new BinaryWebSocketFrame(
                Unpooled.wrappedBuffer(SignalCodec.encode(signal).toArray())));
    }

    private void write(WebSocketFrame frame) {
        if (channel != null && isUpgraded && !ended().isComplete()) {
            channel.writeAndFlush(frame, channel.voidPromise());
        }
    }

    /** Whether the connection uses one of these addresses of this machine. */
    boolean usesAny(Set<InetAddress> addresses) {
        return channel != null
                && channel.localAddress() instanceof InetSocketAddress local
                && addresses.contains(local.getAddress());
    }

    /** Resets the connection, so that the same two endpoints can have another one at once. */
    void end(Throwable reason) {
        if (ended.tryFail(reason) && channel != null) {
            discard(channel);
        }
    }

    /** Closes from the first handler, which bypasses the farewells of WebSocket and TLS. */
    static void discard(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            first.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame close) {
            String reason = close.reasonText().isEmpty() ? "" : ": " + close.reasonText();
            end(new IOException("the tracker closed the channel" + reason));
        } else if (frame instanceof BinaryWebSocketFrame && !ended().isComplete()) {
            SignalCodec.decode(Bytes.wrap(ByteBufUtil.getBytes(frame.content())))
                    .ifPresent(signals);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent idle && idle.state() == IdleState.READER_IDLE) {
            end(new TimeoutException());
        } else if (event instanceof IdleStateEvent) {
            write(new PingWebSocketFrame());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (!context.channel().isWritable()) {
            end(new IOException("the tracker does not read what is sent to it"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(new IOException("the tracker closed the channel"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        end(failure);
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Ends the channel if the answer is no upgrade, before its body is read. */
    private final class StatusCheck extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                HttpResponseStatus status = response.status();
                isUpgraded = status.code() == HttpResponseStatus.SWITCHING_PROTOCOLS.code();
                if (status.equals(HttpResponseStatus.UPGRADE_REQUIRED)) {
                    end(new UpgradeLost());
                } else if (!isUpgraded) {
                    end(
                            isTemporary(status)
                                    ? new IOException("the tracker answered with HTTP status " + status.code())
                                    : new Unsupported(
                                            "the tracker offers no signalling (HTTP status " + status.code() + ")"));
                }
            }
            passOn(context, message);
        }

        private static boolean isTemporary(HttpResponseStatus status) {
            return status.equals(HttpResponseStatus.TOO_MANY_REQUESTS)
                    || status.equals(HttpResponseStatus.REQUEST_TIMEOUT)
                    || (status.codeClass() == HttpStatusClass.SERVER_ERROR
                            && !status.equals(HttpResponseStatus.NOT_IMPLEMENTED));
        }
    }

    /** Counts frames of all kinds, also pings and fragments. */
    private final class FrameLimit extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (!frames.take(1, nowMillis())) {
                end(new ProtocolException("the tracker sends too many signals"));
            }
            passOn(context, frame);
        }
    }

    private void passOn(ChannelHandlerContext context, Object message) {
        if (ended().isComplete()) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }
}
