package org.kindling.peer.shell.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the decrypted bytes of a connection from the handshake on, and keeps them until its link is opened.
 *
 * <p>Rationale: Vert.x would copy each byte twice. The first message may arrive with the end of the handshake, so a
 * handler that is added later would miss it.
 */
final class LinkInput extends ChannelInboundHandlerAdapter {
    /** With so many waiting, the socket is not read until the link is opened. */
    private static final int EARLY_BYTES_MAX = 256 << 10;

    private int earlyBytes;
    private final Queue<ByteBuf> early = new ArrayDeque<>(1);
    private @Nullable Consumer<ByteBuffer> reader;

    /** @param chunks must not keep its argument */
    void open(Consumer<ByteBuffer> chunks) {
        reader = chunks;
        while (!early.isEmpty()) {
            pass(early.remove(), chunks);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (reader == null) {
            early.add((ByteBuf) message);
            earlyBytes += ((ByteBuf) message).capacity();
            context.channel().config().setAutoRead(earlyBytes < EARLY_BYTES_MAX);
        } else {
            pass((ByteBuf) message, reader);
        }
    }

    private static void pass(ByteBuf chunk, Consumer<ByteBuffer> to) {
        try {
            to.accept(chunk.nioBuffer());
        } finally {
            chunk.release();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        open(discarded -> {});
    }
}
