package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.client.http.ServerKind;
import org.kindling.client.http.internal.HttpTransport;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.Slug;
import org.kindling.protocol.internal.Wait;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Transaction;

/**
 * A blocking client of a peer's API with untyped JSON; {@link org.kindling.client.PeerClient} is the typed one.
 *
 * <p>Not for an event loop: every call waits for its response, ten seconds at most.
 */
public final class ApiClient {
    private static final String FACT = "data: ";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STREAM_SILENCE_MAX = Duration.ofSeconds(30);
    private static final Duration INDEXING_INTERVAL = Duration.ofSeconds(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String base;
    private final HttpTransport reads;
    private final HttpTransport changes;

    /**
     * @param base {@code http://host:port}
     * @param token authorises changes; may be empty for reading
     */
    public ApiClient(String base, String token) {
        HttpTransport.Server peer = HttpTransport.Server.of(ServerKind.PEER.noun(), ServerKind.PEER.hint());
        this.base = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        this.reads = new HttpTransport(this.base, "", peer);
        this.changes = new HttpTransport(this.base, token, peer);
    }

    public String base() {
        return base;
    }

    /**
     * Reads one resource, such as {@code /v1/status}. A query parameter that the peer does not know is an error. While
     * the index or the ledger that the answer needs is incomplete, asks again for ten seconds.
     *
     * @throws ApiException if the peer responds with a problem
     * @throws IOException if it does not respond
     */
    public JsonNode read(String path) throws IOException {
        Wait indexing = Wait.upTo(TIMEOUT, INDEXING_INTERVAL, INDEXING_INTERVAL);
        while (true) {
            try {
                return JSON.readTree(readBytes(path));
            } catch (ApiException e) {
                if (!(e.isIndexing() || e.reason().equals(Slug.of(ApiError.LEDGER_BEHIND))) || !indexing.again()) {
                    throw e;
                }
            }
        }
    }

    /** As {@link #read}, but empty if the resource does not exist. */
    public Optional<JsonNode> find(String path) throws IOException {
        try {
            return Optional.of(read(path));
        } catch (ApiException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Reads a resource that is not JSON. */
    public byte[] readBytes(String path) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Optional<HttpTransport.Response> refusal = reads.copy(path, 0, body, TIMEOUT);
        if (refusal.isPresent()) {
            throw problem(refusal.get());
        }
        return body.toByteArray();
    }

    /**
     * Submits a transaction; when this returns, the transaction is on that peer's disk and being sent.
     *
     * @throws ApiException with the fault's slug if the peer rejects it
     */
    public JsonNode submit(Transaction transaction) throws IOException {
        return post("/v1/txs", submission(transaction));
    }

    /**
     * As {@link #submit(Transaction)} for at most 1,000 transactions.
     *
     * @return an answer for each, in the same order: {@code status}, then {@code id} and {@code level}, or a problem
     */
    public List<JsonNode> submitAll(List<Transaction> transactions) throws IOException {
        List<JsonNode> answers = new ArrayList<>();
        post("/v1/txs", transactions.stream().map(ApiClient::submission).toList())
                .forEach(answers::add);
        return answers;
    }

    private static Map<String, String> submission(Transaction transaction) {
        return Map.of("transaction", Base64.getEncoder().encodeToString(LedgerCodec.encode(transaction)));
    }

    /** Sends an instruction: {@code mine}, {@code stop-mining}, {@code befriend}, {@code unfriend}. */
    public JsonNode instruct(String name, Map<String, String> body) throws IOException {
        return post("/v1/instructions/" + name, body);
    }

    /** Bans a node or a host for so many seconds; when this returns, the ban is on that peer's disk. */
    public JsonNode ban(String whom, long seconds, String reason) throws IOException {
        return post("/v1/bans", Map.of("whom", whom, "seconds", seconds, "reason", reason));
    }

    /** Lifts the ban of a node or a host. */
    public JsonNode unban(String whom) throws IOException {
        return change("DELETE", "/v1/bans/" + URLEncoder.encode(whom, UTF_8), new byte[0]);
    }

    /**
     * Reads the event stream until the listener has enough or the stream ends. An interruption ends it within ten
     * seconds, with the next sign of life.
     *
     * @param hasEnough receives every fact as JSON: {@code verb}, {@code level}, {@code fields}
     */
    public void listen(Predicate<JsonNode> hasEnough) throws IOException {
        listen("/v1/events", hasEnough);
    }

    /**
     * As above, with only the events of these names.
     *
     * @param events such as {@code accepted-block}; the fewer events, the less work for the peer
     */
    public void listen(List<String> events, Predicate<JsonNode> hasEnough) throws IOException {
        listen("/v1/events?event=" + String.join(",", events), hasEnough);
    }

    private void listen(String path, Predicate<JsonNode> hasEnough) throws IOException {
        HttpURLConnection connection = reads.open(path, STREAM_SILENCE_MAX);
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw problem(HttpTransport.response(connection, System.nanoTime() + TIMEOUT.toNanos()));
            }
            BufferedReader text = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
            for (Iterator<String> all = text.lines().iterator(); all.hasNext(); ) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while waiting for " + base);
                }
                String line = all.next();
                if (line.startsWith(FACT) && hasEnough.test(JSON.readTree(line.substring(FACT.length())))) {
                    return;
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException("the peer at " + base() + " closed the event stream", e);
        } finally {
            connection.disconnect();
        }
    }

    private JsonNode post(String path, Object body) throws IOException {
        return change("POST", path, JSON.writeValueAsBytes(body));
    }

    private JsonNode change(String method, String path, byte[] body) throws IOException {
        HttpTransport.Response response = changes.send(method, path, body, TIMEOUT);
        if (response.status() / 100 != 2) {
            throw problem(response);
        }
        return JSON.readTree(response.body());
    }

    private static ApiException problem(HttpTransport.Response response) {
        int status = response.status();
        try {
            JsonNode body = JSON.readTree(response.body());
            if (body.hasNonNull("fault")) {
                return new ApiException(
                        status, body.path("fault").asText(), body.path("detail").asText(), body);
            }
        } catch (IOException notJson) {
            // Only the status is known.
        }
        // Over TLS, the JDK discards the body of a 401.
        return status == HttpURLConnection.HTTP_UNAUTHORIZED && response.body().length == 0
                ? new ApiException(status, "token", "send " + ServerKind.PEER.token(), JSON.createObjectNode())
                : new ApiException(
                        status,
                        "unknown",
                        "HTTP status " + status + " from what does not look like a peer's API",
                        JSON.createObjectNode());
    }
}
