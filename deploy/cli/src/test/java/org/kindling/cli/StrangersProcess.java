package org.kindling.cli;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;

/**
 * A program of non-members that know only the address of a peer: connects so many times a second, asks for the rules of
 * the network after each handshake, and prints its counts at the end.
 *
 * <p>Arguments: port of a peer on this machine, attempts per second, seconds.
 */
final class StrangersProcess {
    private static final int NODES = 4;
    private static final long TICK_MILLIS = 10;
    private static final long DIAL_MILLIS = 5_000;

    private final AtomicLong attempts = new AtomicLong();
    private final AtomicLong handshakes = new AtomicLong();
    private final AtomicLong answers = new AtomicLong();
    private final List<Node> nodes = new ArrayList<>();
    private final Endpoint peer;

    private StrangersProcess(Endpoint peer) {
        this.peer = peer;
    }

    /** One of several strangers, on an event loop of its own. */
    private final class Node {
        private final Context context;
        private final Transport transport;

        Node(Facilities facilities, Context context) {
            this.context = context;
            this.transport = new Transport(
                    facilities.vertx(),
                    context,
                    KeyPair.generate(new SecureRandom()),
                    /* magic= */ 0,
                    NetLimits.standard(),
                    facilities.workers().urgent(),
                    WayOut.DIRECT,
                    Instant::now,
                    this::handle);
        }

        void connect() {
            LinkId link = new LinkId(Direction.OUTBOUND, attempts.incrementAndGet());
            context.runOnContext(here -> transport.dial(new Action.Dial(link, peer, Optional.empty(), DIAL_MILLIS)));
        }

        private void handle(Event event) {
            if (event instanceof Event.Connected connected) {
                handshakes.incrementAndGet();
                transport.send(connected.link(), new Message.GetSpec());
                transport.flush();
            } else if (event instanceof Event.MessageReceived) {
                answers.incrementAndGet();
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        NativeTls.install();
        Facilities facilities = Facilities.open();
        StrangersProcess strangers = new StrangersProcess(new Endpoint("127.0.0.1", Integer.parseInt(arguments[0])));
        for (int i = 0; i < NODES; i++) {
            Context context = ((VertxInternal) facilities.vertx()).createEventLoopContext();
            Promise<Node> opened = Promise.promise();
            context.runOnContext(here -> opened.complete(strangers.new Node(facilities, context)));
            strangers.nodes.add(get(opened.future()));
        }
        Future<Long> ended = strangers.run(
                facilities.vertx(),
                Integer.parseInt(arguments[1]),
                TimeUnit.SECONDS.toNanos(Integer.parseInt(arguments[2])));
        System.out.printf(
                "{\"attempts\":%d,\"handshakes\":%d,\"answers\":%d}%n",
                get(ended), strangers.handshakes.get(), strangers.answers.get());
        System.exit(0);
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get();
    }

    /** Connects at this rate until the time is over, and returns the number of attempts. */
    private Future<Long> run(Vertx vertx, int perSecond, long nanos) {
        Promise<Long> ended = Promise.promise();
        long startNanos = System.nanoTime();
        vertx.setPeriodic(TICK_MILLIS, timer -> {
            long passedNanos = System.nanoTime() - startNanos;
            long due = passedNanos * perSecond / TimeUnit.SECONDS.toNanos(1);
            while (attempts.get() < due) {
                nodes.get((int) (attempts.get() % NODES)).connect();
            }
            if (passedNanos >= nanos) {
                vertx.cancelTimer(timer);
                ended.complete(attempts.get());
            }
        });
        return ended.future();
    }
}
