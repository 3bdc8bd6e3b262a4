package org.kindling.peer.shell.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;

/** A transport with its own event loop, and all its events so far. */
final class TransportFixture implements AutoCloseable {
    static final int MAGIC = 0x4b494e44;

    private static final long PATIENCE_SECONDS = 20;

    final KeyPair key;
    final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Context context;
    private final Transport transport;
    private long dials;
    private int port;

    TransportFixture(Vertx vertx, int seed, NetLimits limits) throws Exception {
        this(vertx, seed, limits, WayOut.DIRECT);
    }

    TransportFixture(Vertx vertx, int seed, NetLimits limits, WayOut wayOut) throws Exception {
        this(vertx, seed, limits, wayOut, /* prefersNative= */ true);
    }

    TransportFixture(Vertx vertx, int seed, NetLimits limits, WayOut wayOut, boolean prefersNative) throws Exception {
        byte[] bytes = new byte[KeyPair.SEED_SIZE];
        bytes[0] = (byte) seed;
        this.key = KeyPair.fromSeed(Bytes.wrap(bytes));
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        TlsUpgrade tls = new TlsUpgrade(key, Runnable::run, limits.handshakeMillis(), prefersNative);
        this.transport = settle(Future.future(made -> context.runOnContext(here ->
                made.complete(new Transport(vertx, context, tls, MAGIC, limits, wayOut, Instant::now, events::add)))));
    }

    static TransportFixture listening(Vertx vertx, int seed, NetLimits limits) throws Exception {
        return listening(vertx, seed, limits, "127.0.0.1", 0);
    }

    static TransportFixture listening(Vertx vertx, int seed, NetLimits limits, String host, int port) throws Exception {
        return new TransportFixture(vertx, seed, limits).listen(host, port);
    }

    TransportFixture listen(String host, int number) throws Exception {
        port = settle(this.<Future<Integer>>on(own -> own.listen(host, number)).compose(listening -> listening));
        return this;
    }

    NodeId node() {
        return NodeId.of(key.publicKey());
    }

    int port() {
        return port;
    }

    Endpoint endpoint() {
        return new Endpoint("127.0.0.1", port);
    }

    LinkId dial(Endpoint endpoint, Optional<NodeId> expected) throws Exception {
        return dial(endpoint, expected, Action.Dial.Mode.ORDINARY);
    }

    LinkId dial(Endpoint endpoint, Optional<NodeId> expected, Action.Dial.Mode mode) throws Exception {
        LinkId link = new LinkId(Direction.OUTBOUND, ++dials);
        settle(on(transport -> {
            transport.dial(new Action.Dial(link, endpoint, expected, 10_000, mode));
            return link;
        }));
        return link;
    }

    void openHole(Endpoint endpoint, long timeoutMillis) throws Exception {
        settle(on(transport -> {
            transport.openHole(new Action.OpenHole(endpoint, timeoutMillis));
            return endpoint;
        }));
    }

    void send(LinkId link, Message... messages) throws Exception {
        settle(on(transport -> {
            for (Message message : messages) {
                transport.send(link, message);
            }
            transport.flush();
            return link;
        }));
    }

    void hangUp(LinkId link, Message last) throws Exception {
        settle(on(transport -> {
            transport.send(link, last);
            transport.close(link);
            return link;
        }));
    }

    /** The next event, which must be of this type. */
    <T extends Event> T next(Class<T> kind) throws InterruptedException {
        Event event = events.poll(PATIENCE_SECONDS, SECONDS);
        assertThat(event).isInstanceOf(kind);
        return kind.cast(event);
    }

    <T> T seen(Function<Transport, T> question) throws Exception {
        return settle(on(question));
    }

    private <T> Future<T> on(Function<Transport, T> question) {
        return Future.future(answer -> context.runOnContext(here -> answer.complete(question.apply(transport))));
    }

    static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, SECONDS);
    }

    @Override
    public void close() {
        on(Transport::shutdown)
                .compose(down -> down)
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(PATIENCE_SECONDS, SECONDS)
                .join();
    }
}
