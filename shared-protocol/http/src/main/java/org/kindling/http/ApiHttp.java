package org.kindling.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.ext.web.RoutingContext;
import java.net.SocketException;

/**
 * What the HTTP servers of all APIs for operators have in common.
 *
 * <p>HTTP/1.1 only. Rationale: there is nothing to multiplex, and each further protocol adds attack surface.
 */
public final class ApiHttp {
    /** Rationale: a browser sends the cookies of every other program on the same host, whatever its port. */
    public static final int HEADER_BYTES_MAX = 64 * 1024;
    /** RFC 9110 §4.1 recommends at least 8,000 bytes for a URI. */
    public static final int LINE_BYTES_MAX = 8 * 1024;

    /** Buffer of the operating system for each connection, small enough that {@link UnreadAnswer} sees progress. */
    public static final int SEND_BUFFER_BYTES = UnreadAnswer.SEND_BUFFER_BYTES;

    /** One read of a socket. Rationale: an upload would pass through all handlers in parts of 8 KiB. */
    private static final int CHUNK_BYTES_MAX = 64 * 1024;

    private ApiHttp() {}

    public static HttpServerOptions options() {
        return new HttpServerOptions()
                .setSendBufferSize(SEND_BUFFER_BYTES)
                .setMaxChunkSize(CHUNK_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setHttp2ClearTextEnabled(false)
                .setDecompressionSupported(false);
    }

    /**
     * Gives one connection a larger buffer than {@link #SEND_BUFFER_BYTES}. Rationale: with that one, a long answer
     * waits for delayed acknowledgements, and flows at 1.6 MB/s even on loopback.
     */
    public static void widen(HttpConnection connection, int sendBufferBytes) {
        if (connection instanceof HttpServerConnection served) {
            Channel channel = served.channelHandlerContext().channel();
            if (channel.isActive()) {
                channel.config().setOption(ChannelOption.SO_SNDBUF, sendBufferBytes);
            }
        }
    }

    /** Answers a request that cannot be parsed. Closes the connection, because the start of the next one is unknown. */
    public static void refuseInvalid(HttpServerRequest request) {
        StandardHeaders.set(request, System.currentTimeMillis());
        request.response().putHeader("Connection", "close");
        problem(request.decoderResult().cause())
                .answer(request.response())
                .onComplete(written -> request.connection().close());
    }

    /**
     * Ends the handling of a failed request if its client has closed the connection, and otherwise passes the failure
     * on. Rationale: that is no error of the server, and nothing can be answered.
     */
    public static void ignoreClosed(RoutingContext context) {
        Throwable failure = context.failure();
        boolean isClosed = failure instanceof HttpClosedException || failure instanceof SocketException;
        if (!isClosed && !context.response().closed()) {
            context.next();
        }
    }

    private static Problem problem(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return new Problem(
                    414, "line-too-long", "URI too long", "method and URI have at most " + LINE_BYTES_MAX + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return new Problem(
                    431,
                    "headers-too-large",
                    "Headers too large",
                    "all headers together have at most " + HEADER_BYTES_MAX
                            + " bytes; a browser also sends the cookies of other programs on this host");
        }
        return Problem.badRequest("this is not an HTTP/1.1 request");
    }
}
