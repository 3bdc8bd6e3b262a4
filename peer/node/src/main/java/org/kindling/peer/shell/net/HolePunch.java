package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.kindling.peer.boundary.Direction;

/**
 * One end of a TCP hole punch (RFC 5128 §3.4): connects from the listening port to one endpoint, until a try succeeds
 * or the listener accepts a connection from there. Runs on one event loop.
 *
 * <p>A refused try is repeated at once. Rationale: the refusal has closed the hole in this end's router, and both holes
 * must be open at the same time.
 */
final class HolePunch {
    /** Between the starts of two tries. */
    private static final long SPACING_MILLIS = 15;

    private static final int TRIES_MAX = 150;
    /**
     * How long refused tries are repeated. Rationale: after a reset, Linux routers keep a closed entry that admits
     * no SYN, until 10 s after the latest refusal. Tries for 5 s would keep it from each rendezvous to the next.
     */
    private static final long TRYING_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
    /** Rationale: an end that accepts and closes again and again is refusing. */
    private static final int CONNECTIONS_MAX = 4;

    private final Vertx vertx;
    private final PeerPort port;
    private final InetSocketAddress remote;
    private final Direction direction;
    private Promise<NetSocketInternal> connection = Promise.promise();
    private long begunNanos;
    private int tries;
    private int connections;
    private boolean isStopped;

    HolePunch(Vertx vertx, PeerPort port, InetSocketAddress remote, Direction direction) {
        this.direction = direction;
        this.vertx = vertx;
        this.port = port;
        this.remote = remote;
    }

    /**
     * Punches until {@link #stop}.
     *
     * @param use gets the connection; if it fails before any byte has arrived, the punch goes on
     */
    <T> Future<T> run(Function<NetSocketInternal, Future<T>> use) {
        Promise<NetSocketInternal> wanted = Promise.promise();
        connection = wanted;
        begunNanos = System.nanoTime();
        Future<T> result = wanted.future().compose(socket -> {
            connections++;
            Channel channel = socket.channelHandlerContext().channel();
            Future<T> used = use.apply(socket);
            FirstInput input = new FirstInput();
            channel.pipeline().addFirst(input);
            return used.recover(failure -> input.hasArrived || isStopped || connections >= CONNECTIONS_MAX
                    ? Future.failedFuture(failure)
                    : run(use));
        });
        connect(wanted);
        return result;
    }

    private void connect(Promise<NetSocketInternal> wanted) {
        long startedNanos = System.nanoTime();
        if (wanted.future().isComplete() || tries++ >= TRIES_MAX || startedNanos - begunNanos > TRYING_NANOS_MAX) {
            return;
        }
        port.connect(remote, wanted.future()).onComplete(tried -> {
            long pauseMillis = SPACING_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
            if (tried.succeeded()) {
                if (!wanted.tryComplete(port.socket(tried.result()))) {
                    Connections.atOnce(tried.result());
                }
            } else if (pauseMillis > 0) {
                vertx.setTimer(pauseMillis, due -> connect(wanted));
            } else {
                connect(wanted);
            }
        });
    }

    /** Whether this is the TLS client, and waits for a connection to that host. */
    boolean isClientWaitingFor(InetAddress host) {
        return direction == Direction.OUTBOUND
                && isWaiting()
                && remote.getAddress().equals(host);
    }

    /** Whether it has no connection, and wants one. */
    boolean isWaiting() {
        return !connection.future().isComplete();
    }

    /** Uses a connection that the listener has accepted, and from which nothing is read yet. */
    void take(NetSocketInternal accepted) {
        accepted.channelHandlerContext().channel().config().setOption(ChannelOption.SO_LINGER, 0);
        connection.complete(accepted);
    }

    /** Makes no further try; a connection that is in use stays. */
    void stop() {
        isStopped = true;
        connection.tryFail(new CancellationException("the punch is over"));
    }

    /** Notices the first bytes of a connection. */
    private static final class FirstInput extends ChannelInboundHandlerAdapter {
        private boolean hasArrived;

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            hasArrived = true;
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
        }
    }
}
