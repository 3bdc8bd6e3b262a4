package org.kindling.peer.shell.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.wire.Frame;
import org.kindling.protocol.wire.FrameReader;
import org.kindling.protocol.wire.internal.SplitFrame;

/**
 * The socket of one secured link: decodes bytes into messages and sends frames in as few writes as possible. Not
 * thread-safe.
 *
 * <p>Frames are queued until {@link #flush} and sent in one write. Rationale: one write of many small frames is
 * seven to ten times faster than one write for each.
 */
final class LinkSocket {
    /** Receives what happens on a link. */
    interface Listener {
        void happened(Event event);

        /** The link is closed, and not from this end. */
        void lost(LinkId link, String reason);

        /** The link was closed because the other end does not read. */
        void stuck(LinkId link);
    }

    private static final long FIN_DELAY_MILLIS = 500;

    /** Below the limit for one key of AES-GCM (RFC 8446 §5.5). Native TLS never updates its keys; a new link does. */
    private static final long SENT_BYTES_MAX = 1L << 38;

    private final LinkId link;
    private final NetSocketInternal socket;
    private final Channel channel;
    private final FrameReader reader;
    private final NetLimits limits;
    private final Listener listener;
    private List<byte[]> queued = new ArrayList<>();
    private long queuedBytes;
    private long unsentBytes;
    private long sentBytes;
    private long progressNanos;
    private boolean isClosed;
    private boolean isUnreadable;
    private String reason = "the other end closed the connection";

    LinkSocket(LinkId link, NetSocketInternal socket, int magic, NetLimits limits, Listener listener) {
        this.link = link;
        this.socket = socket;
        this.channel = socket.channelHandlerContext().channel();
        this.reader = new FrameReader(magic);
        this.limits = limits;
        this.listener = listener;
    }

    /** Starts reading. */
    void open() {
        socket.exceptionHandler(failure -> reason = ConnectionFailureText.of(failure));
        socket.closeHandler(closed -> lose(reason));
        socket.resume();
        channel.config().setAutoRead(true);
        LinkInput input = channel.pipeline().get(LinkInput.class);
        if (input != null) {
            input.open(this::read);
        }
    }

    private void read(ByteBuffer chunk) {
        if (isClosed || isUnreadable) {
            return;
        }
        Optional<Fault> fault = reader.feed(chunk, PiecePool::borrow, this::decode);
        if (fault.isPresent() && !isClosed) {
            isUnreadable = true;
            channel.config().setAutoRead(false);
            listener.happened(new Event.DecodeFailed(link, fault.get()));
        }
    }

    private void decode(byte[] start, byte[] tail) {
        if (isClosed) {
            return;
        }
        try {
            int sizeBytes = Frame.HEADER_BYTES + start.length + tail.length;
            listener.happened(new Event.MessageReceived(link, SplitFrame.decode(start, tail), sizeBytes));
        } catch (MalformedException malformed) {
            listener.happened(new Event.DecodeFailed(link, malformed.fault()));
        }
    }

    /**
     * Queues a frame for the next {@link #flush}; closes the link if too much is queued.
     *
     * @param frame or a part of one; it returns to the {@link PiecePool} if it is from there
     */
    void queue(byte[] frame) {
        if (isClosed) {
            return;
        }
        queued.add(frame);
        queuedBytes += frame.length;
        if (unsentBytes + queuedBytes > limits.sendQueueBytesMax()) {
            closeStalled();
        }
    }

    /** Sends the queued frames; closes the link if the other end has stopped reading. */
    void flush(long nowNanos) {
        if (queued.isEmpty() || isClosed) {
            return;
        }
        if (sentBytes > SENT_BYTES_MAX) {
            drop();
            listener.lost(link, "it has carried 256 GiB, and needs new keys");
            return;
        }
        long bytes = queuedBytes;
        byte[][] frames = queued.toArray(new byte[0][]);
        queued = new ArrayList<>();
        queuedBytes = 0;
        progressNanos = unsentBytes == 0 ? nowNanos : progressNanos;
        unsentBytes += bytes;
        sentBytes += bytes;
        socket.writeMessage(Unpooled.wrappedBuffer(frames.length, frames)).onComplete(written -> {
            unsentBytes -= bytes;
            for (int i = 0; i < frames.length && written.succeeded(); i++) {
                PiecePool.giveBack(frames[i]);
            }
            progressNanos = System.nanoTime();
        });
        boolean isStalled = nowNanos - progressNanos > TimeUnit.MILLISECONDS.toNanos(limits.stallMillis());
        if (isStalled && unsentBytes > bytes) {
            closeStalled();
        }
    }

    /** The address of this machine that the connection uses. */
    Optional<InetAddress> localAddress() {
        return Optional.ofNullable(
                channel.localAddress() instanceof InetSocketAddress local ? local.getAddress() : null);
    }

    /** Size of all frames given to the socket. */
    long sentBytes() {
        return sentBytes;
    }

    private void closeStalled() {
        isClosed = true;
        queued = new ArrayList<>();
        queuedBytes = 0;
        Connections.atOnce(channel);
        listener.stuck(link);
    }

    /**
     * Sends the queued frames, then ends the output and discards all input until the other end closes, for
     * {@code farewellMillis} at most. The listener is not called.
     *
     * <p>Rationale: closing a socket that has unread input, or that receives more, resets the connection, and a reset
     * discards what the other end has not received yet.
     */
    void closeGracefully() {
        flush(System.nanoTime());
        isClosed = true;
        Connections.atLatest(channel, limits.farewellMillis());
        socket.writeMessage(Unpooled.EMPTY_BUFFER).onComplete(sent -> endOutput());
        channel.pipeline().addFirst("discard", new DiscardedInput());
        channel.config().setAutoRead(true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
    private void endOutput() {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        if (tls != null) {
            ((SslHandler) tls.handler()).closeOutbound();
            tls.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> sendFin());
        }
    }

    /**
     * The TLS server of a punched link lets the client end first, and answers with a reset. Rationale: after a FIN from
     * both ends, TIME_WAIT would keep the same two endpoints from another punch.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel's close future reports the result
    private void sendFin() {
        DuplexChannel duplex = (DuplexChannel) channel;
        if (link.direction() == Direction.INBOUND
                && channel.isOpen()
                && Integer.valueOf(0).equals(channel.config().getOption(ChannelOption.SO_LINGER))) {
            channel.eventLoop().schedule(() -> duplex.shutdownOutput(), FIN_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            duplex.shutdownOutput();
        }
    }

    /** Closes without sending what is queued. */
    void drop() {
        isClosed = true;
        Connections.atOnce(channel);
    }

    /** Completes when the connection is closed. */
    Future<Void> down() {
        Promise<Void> down = Promise.promise();
        channel.closeFuture().addListener(closed -> down.tryComplete());
        return down.future();
    }

    private void lose(String why) {
        if (!isClosed) {
            isClosed = true;
            listener.lost(link, why);
        }
    }

    /** Releases input before it is decrypted. */
    private static final class DiscardedInput extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ReferenceCountUtil.release(bytes);
        }
    }
}
