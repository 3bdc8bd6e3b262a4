package org.kindling.http;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The clients of a stream of server-sent events (WHATWG HTML, "Server-sent events"). Runs on one event loop. A comment
 * every few seconds keeps the connections open.
 *
 * <p>A client that reads too slowly is disconnected; it may reconnect. Rationale: events must not accumulate in memory.
 */
public final class EventReaders {
    public static final int READERS_MAX = 64;
    private static final int QUEUE_BYTES_MAX = 256 * 1024;
    private static final long KEEP_ALIVE_MILLIS = 10_000;

    private final Vertx vertx;
    private final Context loop;
    /** By client: the names of the events that it wants; none means all. */
    private final Map<HttpServerResponse, Set<String>> readers = new LinkedHashMap<>();

    private final long keepAlive;
    private volatile boolean hasReaders;
    /** The names that any client wants; none if a client wants all events. */
    private volatile Set<String> wanted = Set.of();

    /** @param loop the event loop on which requests arrive */
    public EventReaders(Vertx vertx, Context loop) {
        this.vertx = vertx;
        this.loop = loop;
        this.keepAlive = vertx.setPeriodic(KEEP_ALIVE_MILLIS, timer -> send(": keep-alive\n\n"));
    }

    /** Sets the headers of every stream of events. Without the second one, nginx holds events back in its buffer. */
    public static HttpServerResponse asStream(HttpServerResponse response) {
        return response.putHeader("Content-Type", "text/event-stream").putHeader("X-Accel-Buffering", "no");
    }

    /**
     * Adds a client. A HEAD request gets the headers only.
     *
     * @param comment sent at once
     * @return false if there are too many; then the request is not answered
     */
    public boolean open(RoutingContext context, String comment) {
        return open(context, comment, Set.of());
    }

    /**
     * As above.
     *
     * @param names of the events that the client wants; none means all
     */
    public boolean open(RoutingContext context, String comment, Set<String> names) {
        if (readers.size() >= READERS_MAX) {
            return false;
        }
        HttpServerResponse response =
                asStream(context.response()).setChunked(true).setWriteQueueMaxSize(QUEUE_BYTES_MAX);
        if (context.request().method().equals(HttpMethod.HEAD)) {
            response.end();
            return true;
        }
        response.closeHandler(closed -> remove(response));
        response.exceptionHandler(broken -> remove(response));
        readers.put(response, names);
        readersChanged();
        response.write(": " + comment + "\n\n");
        return true;
    }

    /** The number of clients. */
    public int size() {
        return readers.size();
    }

    /** Whether there is any client; may be called on any thread. */
    public boolean isRead() {
        return hasReaders;
    }

    /** Whether any client wants events of this name; may be called on any thread. */
    public boolean isRead(String name) {
        Set<String> names = wanted;
        return hasReaders && (names.isEmpty() || names.contains(name));
    }

    /** Sends complete events to all clients; may be called on any thread. */
    public void send(String events) {
        send(events, names -> true);
    }

    /** Sends a complete event to the clients that want events of this name; may be called on any thread. */
    public void send(String name, String event) {
        send(event, names -> names.isEmpty() || names.contains(name));
    }

    private void send(String events, Predicate<Set<String>> wants) {
        loop.runOnContext(now -> {
            for (Map.Entry<HttpServerResponse, Set<String>> entry : List.copyOf(readers.entrySet())) {
                HttpServerResponse reader = entry.getKey();
                if (!wants.test(entry.getValue())) {
                    continue;
                }
                if (reader.writeQueueFull()) {
                    remove(reader);
                    reader.reset();
                } else {
                    reader.write(events);
                }
            }
        });
    }

    /** Stops the comments. The connections are closed by the server. */
    public void close() {
        vertx.cancelTimer(keepAlive);
    }

    private void remove(HttpServerResponse reader) {
        readers.remove(reader);
        readersChanged();
    }

    private void readersChanged() {
        boolean isAllWanted = readers.containsValue(Set.of());
        wanted = isAllWanted
                ? Set.of()
                : readers.values().stream().flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
        hasReaders = !readers.isEmpty();
    }
}
