package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Closes channels without waiting for the result. */
final class Connections {
    private Connections() {}

    /** Sends queued data first, which takes as long as the other end needs to read it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
    static void on(Channel channel) {
        channel.close();
    }

    /**
     * Closes and discards queued data.
     *
     * <p>Rationale: Vert.x, last in the pipeline, makes every {@link Channel#close} wait for the queue; closing from
     * the first handler bypasses it.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
    static void atOnce(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            first.close();
        }
    }
    /** Closes as {@link #atOnce} does, unless the channel is closed before that time. */
    static void atLatest(Channel channel, long millisMax) {
        ScheduledFuture<?> limit =
                channel.eventLoop().schedule(() -> atOnce(channel), millisMax, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> limit.cancel(false));
    }
}
