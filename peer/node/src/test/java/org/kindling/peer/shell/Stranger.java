package org.kindling.peer.shell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;

/** Connects to a peer, sends one message and records what comes back. */
final class Stranger {
    private static final long PATIENCE_SECONDS = 300;

    private final Facilities facilities;
    private final KeyPair key;
    private final int magic;

    /**
     * What the peer sent until it closed the connection.
     *
     * @param bytes on the wire, as a packet capture shows them, the TLS handshake included
     */
    record Answer(long bytes, List<Message> messages) {}

    Stranger(Facilities facilities, KeyPair key, int magic) {
        this.facilities = facilities;
        this.key = key;
        this.magic = magic;
    }

    /** @param message given the key of the peer */
    Answer ask(Endpoint peer, Function<PublicKey, Message> message) throws Exception {
        Vertx vertx = facilities.vertx();
        AtomicLong bytes = new AtomicLong();
        // Vert.x closes the connections of a client that is no longer referenced.
        NetClient client = vertx.createNetClient();
        NetServer relay = settle(counting(vertx, client, peer, bytes));
        Context context = ((VertxInternal) vertx).createEventLoopContext();
        Promise<List<Message>> ended = Promise.promise();
        context.runOnContext(
                here -> new Conversation(context, message, ended).start(new Endpoint("127.0.0.1", relay.actualPort())));
        List<Message> heard =
                ended.future().toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, SECONDS);
        settle(relay.close());
        settle(client.close());
        return new Answer(bytes.get(), heard);
    }

    private static Future<NetServer> counting(Vertx vertx, NetClient client, Endpoint peer, AtomicLong bytes) {
        return vertx.createNetServer()
                .connectHandler(caller -> {
                    caller.pause();
                    client.connect(peer.port(), peer.host()).onSuccess(inside -> {
                        caller.handler(inside::write).closeHandler(closed -> inside.close());
                        inside.handler(data -> {
                                    bytes.addAndGet(data.length());
                                    caller.write(data);
                                })
                                .closeHandler(closed -> caller.close());
                        caller.resume();
                    });
                })
                .listen(0, "127.0.0.1");
    }

    private final class Conversation {
        private final Function<PublicKey, Message> message;
        private final Promise<List<Message>> ended;
        private final Transport transport;
        private final List<Message> heard = new ArrayList<>();

        Conversation(Context context, Function<PublicKey, Message> message, Promise<List<Message>> ended) {
            this.message = message;
            this.ended = ended;
            this.transport = new Transport(
                    facilities.vertx(),
                    context,
                    key,
                    magic,
                    NetLimits.standard(),
                    facilities.workers().urgent(),
                    WayOut.DIRECT,
                    Instant::now,
                    this::handle);
        }

        void start(Endpoint relay) {
            LinkId link = new LinkId(Direction.OUTBOUND, 1);
            transport.dial(new Action.Dial(link, relay, Optional.empty(), SECONDS.toMillis(PATIENCE_SECONDS)));
        }

        private void handle(Event event) {
            if (event instanceof Event.Connected connected) {
                transport.send(connected.link(), message.apply(connected.key()));
                transport.flush();
            } else if (event instanceof Event.MessageReceived message) {
                heard.add(message.message());
            } else {
                ended.tryComplete(heard);
            }
        }
    }
}
