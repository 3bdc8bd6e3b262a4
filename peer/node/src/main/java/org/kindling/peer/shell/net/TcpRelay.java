package org.kindling.peer.shell.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Copies bytes between two TCP connections, in both directions, until both directions have ended. Both connections
 * share one event loop.
 *
 * <p>Each direction ends on its own: the end of input of one connection becomes the end of output of the other, once
 * everything read has been written. A connection that can no longer be written to is still read. Rationale: closing a
 * socket that has unread input, or that receives more, resets the connection, and a reset discards what the other end
 * has not received yet (RFC 9112 §9.6).
 *
 * <p>Neither connection is read faster than the other one is written. Both connections are closed when neither has
 * accepted a byte for {@code stallMillis} while bytes are waiting or one direction has ended.
 */
final class TcpRelay {
    private final End caller;
    private final End server;
    private final ScheduledFuture<?> stallCheck;
    private boolean hasProgressed;

    /** @param server may still be connecting; the client is not read until it is connected */
    TcpRelay(DuplexChannel caller, DuplexChannel server, long stallMillis) {
        this.caller = new End(caller, server);
        this.server = new End(server, caller);
        this.stallCheck = caller.eventLoop()
                .scheduleWithFixedDelay(this::closeIfStalled, stallMillis, stallMillis, TimeUnit.MILLISECONDS);
        this.caller.install();
        this.server.install();
    }

    /** Disconnects the server; what was read from it is still sent to the client. */
    void closeServer() {
        Connections.atOnce(server.channel);
    }

    /** Disconnects both at once. */
    void close() {
        stallCheck.cancel(false);
        Connections.atOnce(caller.channel);
        Connections.atOnce(server.channel);
    }

    private void closeIfStalled() {
        if (!hasProgressed && (caller.isWaitedFor() || server.isWaitedFor())) {
            close();
        }
        hasProgressed = false;
    }

    /** One of the two connections, and the direction that starts there. */
    private final class End extends ChannelInboundHandlerAdapter {
        private final DuplexChannel channel;
        private final DuplexChannel sink;
        private boolean isInputOver;
        private boolean isOutputOver;
        private boolean isDirectionOver;

        End(DuplexChannel channel, DuplexChannel sink) {
            this.channel = channel;
            this.sink = sink;
        }

        void install() {
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            channel.config().setOption(ChannelOption.AUTO_CLOSE, false);
            channel.pipeline().addFirst("relay", this);
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.flush();
            opposite().readAsSinkAllows();
            context.fireChannelActive();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            sink.write(bytes).addListener(written -> hasProgressed |= written.isSuccess());
            readAsSinkAllows();
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (sink.isActive()) {
                sink.flush();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            opposite().readAsSinkAllows();
        }

        /** Once the sink's output is over, what is read is discarded. */
        private void readAsSinkAllows() {
            channel.config().setAutoRead(opposite().isOutputOver || (sink.isActive() && sink.isWritable()));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                endInput();
            } else if (event instanceof ChannelOutputShutdownEvent) {
                endOutput();
            } else {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            endOutput();
            endInput();
            context.fireChannelInactive();
        }

        /** Netty ends the input after a failed read; any other failure is a defect. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (!(failure instanceof IOException)) {
                close();
            }
        }

        private void endOutput() {
            isOutputOver = true;
            opposite().readAsSinkAllows();
        }

        private void endInput() {
            if (isInputOver) {
                return;
            }
            isInputOver = true;
            sink.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(flushed -> sink.shutdownOutput().addListener(ended -> {
                        isDirectionOver = true;
                        if (opposite().isDirectionOver) {
                            close();
                        }
                    }));
        }

        private boolean isWaitedFor() {
            return isInputOver || isOutputOver || !channel.isWritable();
        }

        private End opposite() {
            return this == caller ? server : caller;
        }
    }
}
