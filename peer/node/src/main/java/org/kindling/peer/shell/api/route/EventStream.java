package org.kindling.peer.shell.api.route;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.json.Json;
import org.kindling.http.EventReaders;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;

/**
 * Streams facts as server-sent events, one event for each fact.
 *
 * <p>The event id is the number of the fact since the start. Rationale: a client that reconnects sees how many it
 * missed.
 */
public final class EventStream {
    private final PeerAccess peer;
    private final Consumer<HttpConnection> listens;
    private final PeerAccess.Subscription subscription;
    private final EventReaders readers;
    /** Counted on the peer's own thread, where facts are created. */
    private long facts;

    /**
     * @param loop the event loop on which requests arrive
     * @param listens receives connections that will send no further requests
     */
    public EventStream(Vertx vertx, PeerAccess peer, Context loop, Consumer<HttpConnection> listens) {
        this.listens = listens;
        this.peer = peer;
        this.readers = new EventReaders(vertx, loop);
        this.subscription = peer.listen(this::publish);
    }

    /** Adds a client, if there is room for one. */
    public void open(RoutingContext context) {
        if (readers.open(context, "facts of " + peer.node().shortHex(), Parameters.words(context, "event"))) {
            if (!context.response().ended()) {
                listens.accept(context.request().connection());
            }
        } else {
            ApiError.TOO_MANY_READERS.problem(EventReaders.READERS_MAX).answer(context);
        }
    }

    public int readers() {
        return readers.size();
    }

    /** Ends the subscription to facts. */
    public void close() {
        subscription.cancel();
        readers.close();
    }

    private void publish(Fact fact) {
        long number = ++facts;
        if (!readers.isRead()) {
            return;
        }
        String verb = fact.verb();
        if (readers.isRead(verb)) {
            readers.send(verb, "id: " + number + "\nevent: " + verb + "\ndata: " + Json.write(event(fact)) + "\n\n");
        }
    }

    private static PeerEvent event(Fact fact) {
        PeerEvent.Level level = switch (fact.level()) {
            case DEBUG -> PeerEvent.Level.DEBUG;
            case INFO -> PeerEvent.Level.INFO;
            case WARN -> PeerEvent.Level.WARN;
            case ERROR -> PeerEvent.Level.ERROR;
        };
        Map<String, String> fields = new LinkedHashMap<>();
        fact.fields().forEach(field -> fields.put(field.key(), field.value()));
        return new PeerEvent(fact.verb(), level, fields);
    }
}
