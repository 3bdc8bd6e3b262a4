package org.kindling.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose client does not read the answer: data waits, and none is taken for twelve seconds.
 *
 * <p>Any progress keeps the connection open. Rationale for {@link #SEND_BUFFER_BYTES}: progress is visible only when
 * the operating system takes more data, which it does when a third of its buffer is free; a client that reads 4 kB a
 * second must be noticed in time.
 *
 * <p>A timer runs only while data waits, because most answers are taken at once.
 */
final class UnreadAnswer extends ChannelOutboundHandlerAdapter {
    /** Kernel buffer of each connection. */
    static final int SEND_BUFFER_BYTES = 16 * 1024;

    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(12);
    private static final long LOOK_MILLIS = 2_000;

    private boolean isWatching;
    private long waitingBytes;
    private long takenBytes;
    private long sinceNanos;

    /** Watches a connection of a server; called on its event loop. */
    static void watch(HttpConnection connection) {
        if (connection instanceof HttpServerConnection served) {
            served.channelHandlerContext().pipeline().addFirst(new UnreadAnswer());
            UnreadStreams.watch(served.channelHandlerContext().channel());
        }
    }

    /** An answer may wait already. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        look(context);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        if (!isWatching) {
            look(context);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
    private void look(ChannelHandlerContext context) {
        ChannelOutboundBuffer output = context.channel().unsafe().outboundBuffer();
        long waiting = output == null ? 0 : output.totalPendingWriteBytes();
        if (waiting == 0) {
            isWatching = false;
            return;
        }
        long taken = output.currentProgress();
        long nowNanos = context.executor().ticker().nanoTime();
        if (!isWatching || waiting != waitingBytes || taken != takenBytes) {
            waitingBytes = waiting;
            takenBytes = taken;
            sinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos >= STALL_NANOS) {
            context.close();
            return;
        }
        isWatching = true;
        context.executor().schedule(() -> look(context), LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
}
