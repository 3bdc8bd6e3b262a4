package org.kindling.client.http.internal;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.kindling.client.http.internal.HttpTransport.Response;

/**
 * A connection without TLS or proxy, which is kept for further requests. An interruption does not end a request.
 *
 * <p>Rationale: before a request that it may not repeat, the JDK waits a millisecond to see whether a kept connection
 * has ended. That is longer than a peer needs for a payment.
 */
final class KeptConnection {
    private static final int IDLE_MAX = 8;

    /** Rationale: some proxies close a connection after five idle seconds. */
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);

    /** The one that was used last comes first. Guarded by itself. */
    private static final Deque<KeptConnection> IDLE = new ArrayDeque<>();

    private final String host;
    private final int port;
    private final Selector selector;
    private final SocketChannel channel;
    private final InputStream in = new BufferedInputStream(new Received());
    private long deadlineNanos;
    private long idleSinceNanos;

    private KeptConnection(String host, int port) throws IOException {
        this.host = host;
        this.port = port;
        this.selector = Selector.open();
        try {
            this.channel = SocketChannel.open();
        } catch (IOException e) {
            selector.close();
            throw e;
        }
    }

    /** An idle connection that the server has not closed, or else a new one. Nothing is sent. */
    static KeptConnection to(String host, int port, int timeoutMillis) throws IOException {
        for (KeptConnection kept = takeIdle(host, port); kept != null; kept = takeIdle(host, port)) {
            if (kept.isSilent()) {
                return kept;
            }
            kept.close();
        }
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException(host);
        }
        KeptConnection fresh = new KeptConnection(host, port);
        try {
            fresh.connect(address, timeoutMillis);
            return fresh;
        } catch (IOException | RuntimeException e) {
            fresh.close();
            throw e;
        }
    }

    private static @Nullable KeptConnection takeIdle(String host, int port) {
        synchronized (IDLE) {
            while (!IDLE.isEmpty() && System.nanoTime() - IDLE.getLast().idleSinceNanos > IDLE_NANOS_MAX) {
                IDLE.removeLast().close();
            }
            for (Iterator<KeptConnection> all = IDLE.iterator(); all.hasNext(); ) {
                KeptConnection kept = all.next();
                if (kept.port == port && kept.host.equals(host)) {
                    all.remove();
                    return kept;
                }
            }
            return null;
        }
    }

    private boolean isSilent() {
        try {
            return in.available() == 0 && channel.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException reset) {
            return false;
        }
    }

    private void connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.connect(address);
        while (!channel.finishConnect()) {
            await(SelectionKey.OP_CONNECT);
        }
    }

    /** Sends a request once and reads its answer. The caller must not use this connection again. */
    Response exchange(ByteBuffer request, long timeoutNanos) throws IOException {
        deadlineNanos = System.nanoTime() + timeoutNanos;
        boolean isReusable = false;
        try {
            for (channel.write(request); request.hasRemaining(); channel.write(request)) {
                await(SelectionKey.OP_WRITE);
            }
            ResponseReader reader = new ResponseReader(in);
            Response response = reader.read();
            isReusable = !reader.isLast();
            return response;
        } finally {
            if (isReusable) {
                keep();
            } else {
                close();
            }
        }
    }

    private void keep() {
        synchronized (IDLE) {
            idleSinceNanos = System.nanoTime();
            IDLE.addFirst(this);
            if (IDLE.size() > IDLE_MAX) {
                IDLE.removeLast().close();
            }
        }
    }

    /** May return before the channel is ready. */
    private void await(int operation) throws IOException {
        long nanos = deadlineNanos - System.nanoTime();
        if (nanos <= 0) {
            throw new SocketTimeoutException("the server is too slow");
        }
        channel.register(selector, operation);
        boolean isInterrupted = Thread.interrupted();
        try {
            selector.select(TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
            selector.selectedKeys().clear();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void close() {
        try (channel) {
            selector.close();
        } catch (IOException ignored) {
            // Nothing is sent or read any more.
        }
    }

    /** What the server sends, until the deadline. */
    private final class Received extends InputStream {
        @Override
        public int read(byte[] bytes, int from, int most) throws IOException {
            int count = 0;
            while (count == 0 && most > 0) {
                await(SelectionKey.OP_READ);
                count = channel.read(ByteBuffer.wrap(bytes, from, most));
            }
            return count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }
    }
}
