package org.kindling.bench.tracker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A client that sends one HTTP request at a time and waits for the whole response. */
final class HttpLoadConnection {
    private static final int ANSWER_BYTES_MAX = 32 * 1_024;
    private static final int HEAD_BYTES_MAX = 1_024;
    private static final Pattern LENGTH = Pattern.compile("\r\ncontent-length: *([0-9]{1,6})\r\n");
    private static final int UNKNOWN = -1;

    /** How a bencoded refusal begins (BEP 3). */
    private static final byte[] FAILURE_PREFIX = "d14:failure reason".getBytes(ISO_8859_1);

    private final Selector selector;
    private final InetSocketAddress tracker;
    private final boolean isKept;
    private final ByteBuffer answer = ByteBuffer.allocate(ANSWER_BYTES_MAX);
    private ByteBuffer request = ByteBuffer.allocate(0);
    private @Nullable SocketChannel channel;
    private long sinceNanos;
    private long tookNanos;
    private int answerBytes = UNKNOWN;
    private int headBytes;
    private int answersOnConnection;
    private boolean isWhole;

    /** State of the current request. */
    enum Outcome {
        UNDER_WAY,
        ANSWERED,
        REFUSED,
        BROKEN
    }

    HttpLoadConnection(Selector selector, InetSocketAddress tracker, boolean isKept) {
        this.selector = selector;
        this.tracker = tracker;
        this.isKept = isKept;
    }

    /**
     * Sends the request, on a new connection if there is none. A failure to connect is reported by the first {@link
     * #step}.
     */
    void send(ByteBuffer next) {
        request = next.duplicate();
        answer.clear();
        answerBytes = UNKNOWN;
        isWhole = false;
        sinceNanos = System.nanoTime();
        try {
            SocketChannel open = channel == null ? open() : channel;
            channel = open;
            if (open.isConnected()) {
                open.write(request);
            }
        } catch (IOException broken) {
            reset();
        }
    }

    /** Time from the last request to its complete response. */
    long tookNanos() {
        return tookNanos;
    }

    /** Length of the last response without its head. */
    int bodyBytes() {
        return answerBytes - headBytes;
    }

    boolean isOverdue() {
        return channel == null || System.nanoTime() - sinceNanos > TrackerLoad.TIMEOUT_NANOS;
    }

    /** Performs the I/O the socket is ready for. */
    Outcome step() {
        SocketChannel open = channel;
        if (open == null) {
            return Outcome.BROKEN;
        }
        try {
            if (open.isConnectionPending()) {
                open.finishConnect();
                open.keyFor(selector).interestOps(SelectionKey.OP_READ);
                open.write(request);
                return Outcome.UNDER_WAY;
            }
            return read(open);
        } catch (IOException broken) {
            return again();
        }
    }

    private Outcome read(SocketChannel open) throws IOException {
        boolean isOver = open.read(answer) < 0;
        if (answerBytes == UNKNOWN) {
            readHead();
        }
        if (!isWhole && answerBytes != UNKNOWN && answer.position() >= answerBytes) {
            isWhole = true;
            tookNanos = System.nanoTime() - sinceNanos;
        }
        if (isOver && answer.position() == 0) {
            return again();
        }
        if (isOver ? !isWhole : !isWhole || !isKept) {
            return isOver ? Outcome.BROKEN : Outcome.UNDER_WAY;
        }
        answersOnConnection++;
        if (isOver) {
            reset();
        }
        return isRefusal() ? Outcome.REFUSED : Outcome.ANSWERED;
    }

    /**
     * Sends the request again on a new connection, if the tracker closed a reused connection before it answered (RFC
     * 9112 §9.3.1).
     */
    private Outcome again() {
        boolean hasServed = answersOnConnection > 0 && answer.position() == 0;
        long sentNanos = sinceNanos;
        reset();
        if (!hasServed) {
            return Outcome.BROKEN;
        }
        send(request.rewind());
        sinceNanos = sentNanos;
        return Outcome.UNDER_WAY;
    }

    private void readHead() {
        String start = new String(answer.array(), 0, Math.min(answer.position(), HEAD_BYTES_MAX), ISO_8859_1);
        int end = start.indexOf("\r\n\r\n");
        if (end < 0) {
            return;
        }
        headBytes = end + 4;
        Matcher length = LENGTH.matcher(start.substring(0, end + 2).toLowerCase(Locale.ROOT));
        if (length.find()) {
            answerBytes = headBytes + Integer.parseInt(length.group(1));
        }
    }

    private boolean isRefusal() {
        for (int i = 0; i < FAILURE_PREFIX.length; i++) {
            if (answer.get(headBytes + i) != FAILURE_PREFIX[i]) {
                return answer.get(9) != '2';
            }
        }
        return true;
    }

    private SocketChannel open() throws IOException {
        SocketChannel open = SocketChannel.open();
        open.configureBlocking(false);
        open.setOption(StandardSocketOptions.TCP_NODELAY, true);
        boolean isConnected = open.connect(tracker);
        open.register(selector, isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
        return open;
    }

    /**
     * Closes the connection with a reset (RST), so that tens of thousands of connections in TIME_WAIT do not exhaust
     * the ports.
     */
    void reset() {
        SocketChannel open = channel;
        channel = null;
        answersOnConnection = 0;
        if (open == null) {
            return;
        }
        try {
            open.setOption(StandardSocketOptions.SO_LINGER, 0);
            open.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
