package org.kindling.client.http.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.UrlHost;

/**
 * Sends HTTP requests to one server, over connections that the JDK keeps alive, or over a {@link KeptConnection}.
 *
 * <p>It uses the proxy that the JVM is set to, unless that could read the token of an API. It follows no redirect, so
 * that the token reaches only this server. It never sends a change twice.
 *
 * <p>Rationale for {@link HttpURLConnection}: {@code java.net.http} takes longer to load than a whole command may.
 */
public final class HttpTransport {
    /** Longest answer; a full block in JSON is a small part of it. */
    static final int ANSWER_BYTES_MAX = 64 << 20;

    private static final String ACCEPTED = "application/json, */*";
    private static final String PREFERRED = "handling=strict";
    private static final int HTTP_PORT = 80;
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int COPY_BYTES = 64 << 10;

    private final String base;
    private final String token;
    private final Server kind;

    /**
     * What differs between the kinds of servers.
     *
     * @param noun such as {@code peer}
     * @param hint what to check if it does not answer
     * @param isPublic whether a proxy may see its tokens
     */
    public record Server(String noun, String hint, boolean isPublic, Unreachable unreachable) {
        /** One that is not public, for a caller that treats all failures alike. */
        public static Server of(String noun, String hint) {
            return new Server(noun, hint, false, (message, isUnsent, cause) -> new IOException(message, cause));
        }
    }

    /** Makes the exception for a request without an answer. */
    public interface Unreachable {
        IOException of(String message, boolean isUnsent, Exception cause);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
    public record Response(int status, byte[] body) {}

    /** @param token empty to send none */
    public HttpTransport(String base, String token, Server kind) {
        this.token = token;
        this.base = base;
        this.kind = kind;
    }

    /**
     * @param target path and query, encoded
     * @param body JSON; ignored for GET
     */
    public Response send(String method, String target, byte[] body, Duration timeout) throws IOException {
        if (!method.equals("GET")) {
            URI uri = uri(target);
            if (uri.getScheme().equals("http") && proxy(uri).type() == Proxy.Type.DIRECT) {
                return change(method, uri, body, timeout);
            }
        }
        return send(method, target, body, Map.of("Content-Type", "application/json"), timeout);
    }

    private Response change(String method, URI uri, byte[] body, Duration timeout) throws IOException {
        Check.argument(token.indexOf('\r') < 0 && token.indexOf('\n') < 0, "a token has one line");
        requireNotInterrupted();
        URL url = uri.toURL(); // unlike a URI, it knows a host with an underscore
        int port = url.getPort() < 0 ? HTTP_PORT : url.getPort();
        byte[] head = (method + " " + uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())
                        + " HTTP/1.1\r\nHost: " + url.getHost() + (port == HTTP_PORT ? "" : ":" + port)
                        + "\r\nAccept: " + ACCEPTED + "\r\nPrefer: " + PREFERRED
                        + (token.isEmpty() ? "" : "\r\nAuthorization: Bearer " + token)
                        + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8);
        ByteBuffer request = ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .flip();
        KeptConnection connection;
        try {
            connection = KeptConnection.to(url.getHost(), port, CONNECT_TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw kind.unreachable().of(notConnected(e), /* isUnsent= */ true, e);
        }
        try {
            return connection.exchange(request, timeout.toNanos());
        } catch (IOException e) {
            throw unanswered(e);
        }
    }

    private void requireNotInterrupted() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while waiting for " + base);
        }
    }

    static void requireShort(long answerBytes) throws IOException {
        if (answerBytes > ANSWER_BYTES_MAX) {
            throw new IOException("the answer is longer than " + ANSWER_BYTES_MAX + " bytes");
        }
    }

    /** @param headers of a request with a body */
    public Response send(String method, String target, byte[] body, Map<String, String> headers, Duration timeout)
            throws IOException {
        HttpURLConnection connection =
                connect(method, target, body.length, method.equals("GET") ? Map.of() : headers, timeout);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            if (connection.getDoOutput()) {
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(body);
                }
            }
            return response(connection, deadline);
        } catch (IOException e) {
            connection.disconnect();
            throw unanswered(e);
        }
    }

    /** Starts a GET whose answer has no end; the timeout applies to each read. The caller disconnects. */
    public HttpURLConnection open(String target, Duration timeout) throws IOException {
        return connect("GET", target, 0, Map.of(), timeout);
    }

    /** Copies the answer to a GET from this byte on, or returns the refusal. The timeout applies to each read. */
    public Optional<Response> copy(String target, long from, OutputStream out, Duration timeout) throws IOException {
        HttpURLConnection connection =
                connect("GET", target, 0, from == 0 ? Map.of() : Map.of("Range", "bytes=" + from + "-"), timeout);
        boolean isWriting = false;
        boolean isWhole = false;
        try {
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_PARTIAL) {
                return Optional.of(response(connection, System.nanoTime() + timeout.toNanos()));
            }
            InputStream in = connection.getInputStream();
            // A proxy may ignore the range.
            long copied = status == HttpURLConnection.HTTP_OK ? from : 0;
            in.skipNBytes(copied);
            byte[] buffer = new byte[COPY_BYTES];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                isWriting = true;
                out.write(buffer, 0, length);
                isWriting = false;
                copied += length;
            }
            if (copied < connection.getContentLengthLong()) {
                throw new IOException("the answer is shorter than its Content-Length");
            }
            in.close();
            isWhole = true;
            return Optional.empty();
        } catch (IOException e) {
            throw isWriting ? e : unanswered(e);
        } finally {
            if (!isWhole) {
                connection.disconnect();
            }
        }
    }

    private HttpURLConnection connect(
            String method, String target, int bodyBytes, Map<String, String> headers, Duration timeout)
            throws IOException {
        requireNotInterrupted();
        URI uri = uri(target);
        Proxy proxy = proxy(uri);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(proxy);
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout((int) Math.max(1, Math.min(Integer.MAX_VALUE, timeout.toMillis())));
        connection.setRequestProperty("Accept", ACCEPTED);
        connection.setRequestProperty("Prefer", PREFERRED);
        headers.forEach(connection::setRequestProperty);
        if (!token.isEmpty()) {
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
        if (!method.equals("GET")) {
            connection.setDoOutput(true);
            // Without a fixed length, the JDK silently repeats a request whose answer is lost.
            connection.setFixedLengthStreamingMode(bodyBytes);
        }
        try {
            connection.connect();
            return connection;
        } catch (IOException e) {
            throw kind.unreachable().of(notConnected(e) + through(proxy), /* isUnsent= */ true, e);
        }
    }

    private Proxy proxy(URI uri) {
        ProxySelector selector = ProxySelector.getDefault();
        boolean showsApiToken = !token.isEmpty() && uri.getScheme().equals("http") && !kind.isPublic();
        return selector == null || showsApiToken
                ? Proxy.NO_PROXY
                : selector.select(uri).stream().findFirst().orElse(Proxy.NO_PROXY);
    }

    private static String through(Proxy proxy) {
        return proxy.address() instanceof InetSocketAddress at
                ? " (asked through the JVM's proxy " + at.getHostString() + ":" + at.getPort() + ")"
                : "";
    }

    private URI uri(String target) throws IOException {
        try {
            URI uri = new URI(base + target);
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                    && (uri.getHost() != null || UrlHost.of(uri).isPresent())
                    && uri.toURL().getPort() <= Character.MAX_VALUE) {
                return uri;
            }
            throw new URISyntaxException(base, "not an HTTP URL");
        } catch (URISyntaxException e) {
            throw new IOException("'" + base + "' is not the URL of an API; use the form http://host:port", e);
        }
    }

    /** Reads the whole answer, after which the connection can serve another request. */
    public static Response response(HttpURLConnection connection, long deadlineNanos) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) {
            throw new IOException("not HTTP");
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (@Nullable
                InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST
                        ? connection.getInputStream()
                        : connection.getErrorStream()) {
            if (in == null) {
                return new Response(status, body.toByteArray());
            }
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                body.write(buffer, 0, length);
                requireShort(body.size());
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new SocketTimeoutException("the answer arrives too slowly");
                }
            }
        }
        if (body.size() < connection.getContentLengthLong()) {
            throw new IOException("the answer is shorter than its Content-Length");
        }
        return new Response(status, body.toByteArray());
    }

    private String notConnected(IOException cause) {
        if (cause instanceof SocketTimeoutException) {
            return tooSlow();
        }
        if (cause instanceof SSLException) {
            return "no secure connection to the " + kind.noun() + " at " + base + " (" + cause.getMessage()
                    + "); check its certificate, and that it serves https";
        }
        return "no " + kind.noun() + " answers at " + base + "; "
                + (cause instanceof UnknownHostException ? "the host is unknown; check its name" : kind.hint());
    }

    /** The failure of a request that the server may have received. */
    public IOException unanswered(Exception cause) {
        String message = cause instanceof SocketTimeoutException
                ? tooSlow()
                : "the response of " + base + " ended early, or it is not the API of a " + kind.noun();
        return kind.unreachable().of(message, /* isUnsent= */ false, cause);
    }

    private String tooSlow() {
        return this + " does not answer in time; it may be busy";
    }

    @Override
    public String toString() {
        return "the " + kind.noun() + " at " + base;
    }
}
