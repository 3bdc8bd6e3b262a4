package org.kindling.tracker.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.kindling.http.StandardHeaders;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.HttpReplies;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.SeenHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a {@link PlainAnnounce} while its connection is accepted, and passes all other connections to the HTTP server
 * with the bytes that were read. Only on Linux.
 *
 * <p>Rationale: BitTorrent clients open a connection for each announce, and setting it up for the server costs more
 * than the answer.
 */
final class AnswerAtAccept extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerAtAccept.class);

    /** Existing clients send about 500 bytes. */
    private static final int REQUEST_BYTES_MAX = 2_048;

    /** The kernel holds a connection back until its first bytes have arrived, or for so long. */
    private static final int DEFER_SECONDS = 1;

    private static final String HEAD = "HTTP/1.1 200 OK\r\nContent-Type: " + HttpReplies.MEDIA_TYPE
            + "\r\nCache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\nDate: ";

    private final HttpContext httpContext;
    private final SwarmRoutes swarms;
    private final ByteBuffer input;
    private ByteBuffer output = ByteBuffer.allocateDirect(0);

    private AnswerAtAccept(HttpContext httpContext, SwarmRoutes swarms) {
        HttpLimits.Requests limits = httpContext.limits().requests();
        this.httpContext = httpContext;
        this.swarms = swarms;
        this.input = ByteBuffer.allocateDirect(
                Math.min(REQUEST_BYTES_MAX, Math.min(limits.lineBytesMax(), limits.headerBytesMax())));
    }

    /**
     * Begins to serve the listening socket that has accepted this connection; Vert.x reveals it in no other way. The
     * socket moves to the event loop of the connection, which owns the directory.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // moving fails only if the server has closed
    static void install(HttpConnection first, HttpContext httpContext, SwarmRoutes swarms) {
        Channel accepted =
                ((HttpServerConnection) first).channelHandlerContext().channel();
        if (accepted.parent() instanceof EpollServerSocketChannel listening) {
            listening.config().setTcpDeferAccept(DEFER_SECONDS);
            listening
                    .deregister()
                    .addListener(left -> accepted.eventLoop()
                            .register(listening)
                            .addListener(
                                    moved -> listening.pipeline().addFirst(new AnswerAtAccept(httpContext, swarms))));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        EpollSocketChannel connection = (EpollSocketChannel) accepted;
        try {
            byte[] received = read(connection);
            Optional<String> query = PlainAnnounce.query(new String(received, ISO_8859_1));
            if (query.isEmpty()) {
                connection.pipeline().addFirst(new Replay(received));
                context.fireChannelRead(connection);
                return;
            }
            byte[] address = connection.remoteAddress().getAddress().getAddress();
            write(connection, swarms.announce(query.get(), new SeenHost(new IpAddress(Bytes.wrap(address)))));
        } catch (IOException reset) {
            LOG.trace("a client has left before its answer", reset);
        } catch (RuntimeException bug) {
            LOG.error("could not answer an announce", bug);
        }
        connection.unsafe().closeForcibly();
    }

    private byte[] read(EpollSocketChannel connection) throws IOException {
        byte[] received = new byte[Math.max(0, connection.fd().read(input, 0, input.capacity()))];
        input.get(0, received);
        return received;
    }

    /** A new socket takes a compact answer at once. Corked, it sends answer and end in one packet. */
    private void write(EpollSocketChannel connection, byte[] body) throws IOException {
        byte[] head = (HEAD + StandardHeaders.date(httpContext.now()) + "\r\nContent-Length: " + body.length
                        + "\r\n\r\n")
                .getBytes(ISO_8859_1);
        int size = head.length + body.length;
        if (output.capacity() < size) {
            output = ByteBuffer.allocateDirect(2 * size);
        }
        connection.config().setTcpCork(true);
        connection.fd().write(output.put(0, head).put(head.length, body), 0, size);
    }

    /** Gives the server the bytes that were read before it had the connection. */
    private static final class Replay extends ChannelInboundHandlerAdapter {
        private final byte[] received;

        Replay(byte[] received) {
            this.received = received;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            if (received.length > 0) {
                context.fireChannelRead(Unpooled.wrappedBuffer(received)).fireChannelReadComplete();
            }
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
        }
    }
}
