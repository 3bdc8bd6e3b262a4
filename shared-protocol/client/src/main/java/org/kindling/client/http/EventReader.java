package org.kindling.client.http;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import org.kindling.api.json.Json;

/** One connection to a stream of events, for one thread. */
public final class EventReader<E> implements AutoCloseable {
    private final HttpURLConnection connection;
    private final EventLines lines;
    private final Class<E> type;
    private final String source;

    /** @param source such as {@code the peer at URL} */
    EventReader(HttpURLConnection connection, Class<E> type, String source) throws IOException {
        this.connection = connection;
        this.lines = new EventLines(connection.getInputStream());
        this.type = type;
        this.source = source;
    }

    /**
     * Waits for the next event or sign of life, which a peer sends every ten seconds.
     *
     * @return empty if it was no event
     * @throws UnreachableException if the stream has ended, or is silent for too long
     */
    public Optional<E> poll() throws UnreachableException {
        try {
            Optional<String> data = lines.next();
            return data.isEmpty() ? Optional.empty() : Optional.of(Json.read(data.get(), type));
        } catch (IOException e) {
            throw new UnreachableException(source + " closed the event stream", /* isUnsent= */ false, e);
        }
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
