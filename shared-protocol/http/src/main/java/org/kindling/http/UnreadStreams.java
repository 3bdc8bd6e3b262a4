package org.kindling.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection of HTTP/2 whose client holds an answer back by flow control (RFC 9113 §5.2), at two looks twelve
 * seconds apart. Rationale: such an answer waits in memory, where {@link UnreadAnswer} does not see it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
final class UnreadStreams {
    private static final long LOOK_SECONDS = 12;

    private UnreadStreams() {}

    /** Does nothing for HTTP/1.1; called on the event loop of the channel. */
    static void watch(Channel channel) {
        Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        if (http2 != null) {
            look(channel, http2.connection(), Set.of());
        }
    }

    private static void look(Channel channel, Http2Connection connection, Set<Integer> heldBefore) {
        Http2RemoteFlowController flow = connection.remote().flowController();
        Set<Integer> held = new HashSet<>();
        try {
            connection.forEachActiveStream(stream -> {
                int window = Math.min(flow.windowSize(stream), flow.windowSize(connection.connectionStream()));
                if (window <= 0) {
                    held.add(stream.id());
                }
                return true;
            });
        } catch (Http2Exception impossible) {
            throw new IllegalStateException(impossible);
        }
        if (!Collections.disjoint(held, heldBefore)) {
            // Beneath HTTP/2, which would wait for its streams to end.
            channel.pipeline().firstContext().close();
        } else if (channel.isActive()) {
            channel.eventLoop().schedule(() -> look(channel, connection, held), LOOK_SECONDS, TimeUnit.SECONDS);
        }
    }
}
