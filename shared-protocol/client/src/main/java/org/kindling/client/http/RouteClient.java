package org.kindling.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.client.http.internal.HttpTransport;
import org.kindling.client.http.internal.HttpTransport.Response;
import org.kindling.protocol.Check;
import org.kindling.protocol.internal.Wait;

/**
 * Calls the routes of a peer or a tracker by their descriptors, such as {@code call(PeerRoutes.BLOCK.at("7"))}.
 *
 * <p>Thread-safe. Every call blocks, and throws a {@link ProblemException} if the server refuses, and an {@link
 * UnreachableException} if there is no usable answer within ten seconds. A change is sent once. A read is repeated ten
 * times, a second apart, while a peer completes its index, or the beginning of its ledger.
 */
public class RouteClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Three times the interval of a peer's signs of life. */
    private static final Duration STREAM_SILENCE_MAX = Duration.ofSeconds(30);

    private static final int RETRIES_MAX = 10;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final Locator locator;
    private final ServerKind kind;
    private final boolean waitsForLedger;

    /**
     * Where a server listens.
     *
     * @param url {@code http://host:port}, or with {@code https}
     * @param token empty to send none
     */
    public record Location(String url, String token) {
        public Location {
            url = url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
            token = token.strip();
            for (int i = 0; i < token.length(); i++) {
                Check.argument(token.charAt(i) > ' ' && token.charAt(i) <= '~', "a token is one word in ASCII");
            }
        }

        /** Without the token. */
        @Override
        public String toString() {
            return url;
        }
    }

    /** Finds the server before each request. */
    @FunctionalInterface
    public interface Locator {
        Location locate(boolean needsToken) throws IOException;
    }

    /** @param token sent with every request, unless it is empty */
    public RouteClient(String url, String token, ServerKind kind) {
        this(fixed(new Location(url, token)), kind);
    }

    protected RouteClient(Locator locator, ServerKind kind) {
        this(locator, kind, /* waitsForLedger= */ true);
    }

    /** @param waitsForLedger whether to repeat a question that is refused with {@code ledger-behind} */
    protected RouteClient(Locator locator, ServerKind kind, boolean waitsForLedger) {
        this.waitsForLedger = waitsForLedger;
        this.locator = locator;
        this.kind = kind;
    }

    private static Locator fixed(Location location) {
        return needsToken -> location;
    }

    /** The URL of the server, without a slash at its end. */
    public final String url() throws IOException {
        return locator.locate(false).url();
    }

    /** Calls a route without a body. */
    public final <A> A call(Target<Void, A> target) throws IOException {
        ApiRoute<Void, A> route = target.route();
        if (route.mediaType().equals(ApiRoute.JSON)) {
            return answer(target).value();
        }
        Check.argument(route.answer() == byte[].class || route.answer() == String.class, "%s is a stream", route);
        byte[] body = send(transport(locator.locate(route.needsToken())), target, new byte[0]);
        return route.answer().cast(route.answer() == String.class ? new String(body, UTF_8) : body);
    }

    /** Calls a route with a body. */
    public final <Q, A> A call(Target<Q, A> target, Q request) throws IOException {
        return request instanceof byte[] bytes
                ? sendBytes(target, bytes, STREAM_SILENCE_MAX)
                : answer(target, request).value();
    }

    /** As {@link #call(Target)}, and keeps the JSON, with the fields of later releases. */
    public final <A> Answer<A> answer(Target<Void, A> target) throws IOException {
        ApiRoute.Method method = target.route().method();
        boolean hasBody = method == ApiRoute.Method.POST || method == ApiRoute.Method.PUT;
        return exchange(target, (hasBody ? "{}" : "").getBytes(UTF_8));
    }

    /** As {@link #call(Target, Object)}, and keeps the JSON. */
    public final <Q, A> Answer<A> answer(Target<Q, A> target, Q request) throws IOException {
        return exchange(target, Json.writeBytes(request));
    }

    /** As {@link #call(Target)}; empty if the resource does not exist, or the server is too old for the route. */
    public final <A> Optional<A> find(Target<Void, A> target) throws IOException {
        return findAnswer(target).map(Answer::value);
    }

    /** As {@link #find}, and keeps the JSON. */
    public final <A> Optional<Answer<A>> findAnswer(Target<Void, A> target) throws IOException {
        try {
            return Optional.of(answer(target));
        } catch (ProblemException e) {
            if (e.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Opens a stream of server-sent events; it has all events from the return of this method on. */
    public final <E> EventReader<E> stream(Target<Void, E> target) throws IOException {
        HttpTransport transport = transport(locator.locate(target.route().needsToken()));
        HttpURLConnection connection = transport.open(target.uri(), STREAM_SILENCE_MAX);
        Response refusal;
        try {
            if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
                return new EventReader<>(connection, target.route().answer(), transport.toString());
            }
            refusal = HttpTransport.response(connection, System.nanoTime() + TIMEOUT.toNanos());
        } catch (IOException e) {
            connection.disconnect();
            throw transport.unanswered(e);
        }
        throw problem(refusal);
    }

    /** Copies an answer of any length; a failure may leave a part of it. */
    public final void download(Target<Void, byte[]> target, OutputStream out) throws IOException {
        download(target, 0, out);
    }

    /** As {@link #download(Target, OutputStream)}, without the bytes before this offset. */
    public final void download(Target<Void, byte[]> target, long from, OutputStream out) throws IOException {
        HttpTransport transport = transport(locator.locate(target.route().needsToken()));
        for (int retries = 0; ; retries++) {
            Optional<Response> refusal = transport.copy(target.uri(), from, out, STREAM_SILENCE_MAX);
            if (refusal.isEmpty()) {
                return;
            }
            ProblemException problem = problem(refusal.get());
            if (!mayRepeat(problem, retries)) {
                throw problem;
            }
            Wait.pause(RETRY_INTERVAL);
        }
    }

    /** Calls a route whose body is not JSON, once. */
    public final <A> A upload(Target<byte[], A> target, byte[] body, Duration timeout) throws IOException {
        return sendBytes(target, body, timeout);
    }

    private <A> A sendBytes(Target<?, A> target, byte[] body, Duration timeout) throws IOException {
        HttpTransport transport = transport(locator.locate(target.route().needsToken()));
        Response response = transport.send(
                target.route().method().name(),
                target.uri(),
                body,
                Map.of("Content-Type", "application/octet-stream"),
                timeout);
        if (response.status() / 100 != 2) {
            throw problem(response);
        }
        return target.route().answer() == byte[].class
                ? target.route().answer().cast(response.body())
                : read(transport, target, response.body()).value();
    }

    private HttpTransport transport(Location location) {
        return new HttpTransport(
                location.url(),
                location.token(),
                new HttpTransport.Server(
                        kind.noun(), kind.hint(), kind.equals(ServerKind.WALLET_LISTENER), UnreachableException::new));
    }

    private <A> Answer<A> exchange(Target<?, A> target, byte[] request) throws IOException {
        HttpTransport transport = transport(locator.locate(target.route().needsToken()));
        return read(transport, target, send(transport, target, request));
    }

    private <A> Answer<A> read(HttpTransport transport, Target<?, A> target, byte[] body) throws IOException {
        try {
            return Json.readAnswer(body, target.route().answer());
        } catch (MalformedJsonException e) {
            throw new UnreachableException(
                    "the answer of " + transport + " to " + target.route() + " cannot be read: " + e.getMessage()
                            + "; check that this is the API of a " + kind.noun(),
                    /* isUnsent= */ false,
                    e);
        }
    }

    private byte[] send(HttpTransport transport, Target<?, ?> target, byte[] request) throws IOException {
        ApiRoute.Method method = target.route().method();
        for (int retries = 0; ; retries++) {
            Response response = transport.send(method.name(), target.uri(), request, TIMEOUT);
            if (response.status() / 100 == 2) {
                return response.body();
            }
            // The JDK discards this body, and a program must get the same problem over every connection.
            boolean isBare = method != ApiRoute.Method.GET && response.status() == HttpURLConnection.HTTP_UNAUTHORIZED;
            ProblemException problem = problem(isBare ? new Response(response.status(), new byte[0]) : response);
            if (method != ApiRoute.Method.GET || !mayRepeat(problem, retries)) {
                throw problem;
            }
            Wait.pause(RETRY_INTERVAL);
        }
    }

    private boolean mayRepeat(ProblemException problem, int retries) {
        boolean isEarly = problem.code().equals("indexing")
                || waitsForLedger && problem.code().equals("ledger-behind");
        return isEarly && retries < RETRIES_MAX;
    }

    private ProblemException problem(Response response) throws MalformedJsonException {
        int status = response.status();
        try {
            return new ProblemException(status, Json.readAnswer(response.body(), ProblemDetails.class));
        } catch (MalformedJsonException noProblem) {
            // The JDK discards the body of a 401 to a request that it may not repeat.
            BareProblem bare = status == HttpURLConnection.HTTP_UNAUTHORIZED
                    ? new BareProblem(status, "the token is missing or wrong; send " + kind.token(), "token")
                    : new BareProblem(
                            status,
                            "HTTP status " + status + " from what does not look like a " + kind.noun() + "'s API",
                            ProblemException.UNKNOWN);
            return new ProblemException(status, Answer.of(bare).as(ProblemDetails.class));
        }
    }

    /** A problem of which only the HTTP status is known. */
    record BareProblem(String type, String title, int status, String detail, String fault) {
        BareProblem(int status, String detail, String fault) {
            this("about:blank", "HTTP status " + status, status, detail, fault);
        }
    }
}
