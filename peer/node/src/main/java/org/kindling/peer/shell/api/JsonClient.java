package org.kindling.peer.shell.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A blocking client of an HTTP API that uses JSON and problem documents, such as a peer's API or a tracker's operator
 * API.
 *
 * <p>It asks for strict handling (RFC 7240), so a query parameter that the server does not know is an error.
 *
 * <p>Not for an event loop: every call waits for its response, ten seconds at most.
 */
public final class JsonClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int INDEXING_RETRIES_MAX = 10;
    private static final long RETRY_SECONDS = 1;
    private static final CountDownLatch NEVER = new CountDownLatch(1);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    private final String base;
    private final String token;
    private final Whom whom;

    /**
     * The kind of server, for error messages.
     *
     * @param noun such as {@code peer}
     * @param hint what to check if there is no response
     */
    public record Whom(String noun, String hint) {}

    /**
     * @param base {@code http://host:port}
     * @param token for requests that need it; may be empty
     */
    public JsonClient(String base, String token, Whom whom) {
        this.base = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        this.token = token;
        this.whom = whom;
    }

    /** The base URL, without a trailing slash. */
    public String base() {
        return base;
    }

    /**
     * Reads one resource without the token. While the index of a peer is incomplete, asks again for ten seconds.
     *
     * @throws ApiException if the response is a problem
     * @throws IOException if there is no response
     */
    public JsonNode read(String path) throws IOException {
        HttpRequest request = request(path).GET().build();
        for (int retries = 0; ; retries++) {
            try {
                return answer(send(request, BodyHandlers.ofByteArray()));
            } catch (ApiException e) {
                if (!e.isIndexing() || retries == INDEXING_RETRIES_MAX) {
                    throw e;
                }
                pause();
            }
        }
    }

    private void pause() throws IOException {
        try {
            NEVER.await(RETRY_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private IOException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IOException("interrupted while waiting for " + base, cause);
    }

    /** Requests a change, with the token and a JSON body. */
    public JsonNode change(String method, String path, Map<String, ?> body) throws IOException {
        return change(method, path, (Object) body);
    }

    /** As {@link #change(String, String, Map)}, with an array. */
    public JsonNode change(String method, String path, List<?> body) throws IOException {
        return change(method, path, (Object) body);
    }

    private JsonNode change(String method, String path, Object body) throws IOException {
        HttpRequest request = authorised(path)
                .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .build();
        return answer(send(request, BodyHandlers.ofByteArray()));
    }

    /** Deletes a resource, with the token. */
    public JsonNode delete(String path) throws IOException {
        return answer(send(authorised(path).DELETE().build(), BodyHandlers.ofByteArray()));
    }

    private HttpRequest.Builder authorised(String path) throws IOException {
        return request(path).header("Authorization", "Bearer " + token).header("Content-Type", "application/json");
    }

    HttpRequest.Builder request(String path) throws IOException {
        try {
            return HttpRequest.newBuilder(new URI(base + path)).timeout(TIMEOUT).header("Prefer", "handling=strict");
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException("'" + base + "' is not the URL of an API; use the form http://host:port", e);
        }
    }

    <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) throws IOException {
        try {
            return HTTP.send(request, body);
        } catch (HttpTimeoutException e) {
            throw new IOException("the " + whom.noun() + " at " + base + " does not answer in time; it may be busy", e);
        } catch (ConnectException e) {
            throw new IOException("no " + whom.noun() + " answers at " + base + "; " + whom.hint(), e);
        } catch (IOException e) {
            throw new IOException(
                    "the response of " + base + " ended early, or it is not the API of a " + whom.noun(), e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private JsonNode answer(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw problem(response.statusCode(), response.body());
        }
        return JSON.readTree(response.body());
    }

    ApiException problem(int status, byte[] content) {
        try {
            JsonNode body = JSON.readTree(content);
            if (body.hasNonNull("fault")) {
                return new ApiException(
                        status, body.path("fault").asText(), body.path("detail").asText(), body);
            }
        } catch (IOException notJson) {
            return unknown(status);
        }
        return unknown(status);
    }

    private ApiException unknown(int status) {
        return new ApiException(
                status,
                "unknown",
                "HTTP status " + status + " from what does not look like a " + whom.noun() + "'s API",
                JSON.createObjectNode());
    }
}
