package org.kindling.peer.shell.tracker;

import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.client.DefaultHttpClientConfiguration;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.HttpClientConfiguration;
import io.micronaut.http.client.exceptions.ContentLengthExceededException;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import io.micronaut.http.client.exceptions.ReadTimeoutException;
import io.micronaut.http.client.exceptions.ResponseClosedException;
import io.micronaut.http.client.netty.HttpClientWithResolver;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.announce.AnnounceJson;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * HTTP requests to trackers of both kinds. Never blocks.
 *
 * <p>Redirects are not followed here, and responses, decompressed, are not read beyond
 * {@link AnnounceJson#REPLY_BYTES_MAX}. Rationale: a tracker is not trusted.
 *
 * <p>A request on a kept-alive connection that the tracker has closed is sent once more (RFC 9112 §9.3.1).
 */
final class TrackerHttp implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** For Kindling trackers, of which several are asked one after another. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** For BitTorrent trackers. Rationale: large public ones often need ten seconds, and their clients wait as long. */
    static final Duration SWARM_TIMEOUT = Duration.ofSeconds(30);

    private static final Argument<byte[]> BYTES = Argument.of(byte[].class);

    private final ReachableAddress reachable;
    private final WayOut wayOut;
    private final AtomicReference<Proxy> proxy = new AtomicReference<>(Proxy.NO_PROXY);
    private final Future<HttpClient> plainClient;
    /** Created for the first https URL. Rationale: it keeps all trusted certificates of the system in memory. */
    private @Nullable Future<HttpClient> tlsClient;

    private boolean isClosed;

    private TrackerHttp(ReachableAddress reachable, WayOut wayOut) {
        this.reachable = reachable;
        this.wayOut = wayOut;
        this.plainClient = createClient(/* hasTls= */ false);
    }

    static TrackerHttp open(Vertx vertx, WayOut wayOut) {
        return new TrackerHttp(new ReachableAddress(vertx, wayOut.names()), wayOut);
    }

    /**
     * A client is created in the background. Rationale: that takes a tenth of the start of a peer. It needs no thread
     * of Vert.x, which may be closed before, when a start fails.
     */
    private Future<HttpClient> createClient(boolean hasTls) {
        HttpClientConfiguration configuration = new DefaultHttpClientConfiguration() {
            // For a ProxySelector the client builds a URI, which fails if the host has an underscore.
            @Override
            public Proxy resolveProxy(boolean isSsl, String host, int port) {
                return Objects.requireNonNull(proxy.get());
            }
        };
        configuration.setConnectTimeout(CONNECT_TIMEOUT);
        configuration.setReadTimeout(SWARM_TIMEOUT);
        configuration.setFollowRedirects(false);
        configuration.setMaxContentLength(AnnounceJson.REPLY_BYTES_MAX);
        configuration.setNumOfThreads(1);
        configuration.setShutdownQuietPeriod(Duration.ZERO);
        configuration.getSslConfiguration().setEnabled(hasTls);
        configuration.getSslConfiguration().setPreferOpenssl(false);
        return Future.fromCompletionStage(
                CompletableFuture.supplyAsync(() -> HttpClientWithResolver.open(configuration, reachable)));
    }

    private synchronized Future<HttpClient> clientFor(URI uri) {
        if (isClosed) {
            return Future.failedFuture("the tracker client is closed");
        }
        if (!"https".equalsIgnoreCase(uri.getScheme())) {
            return plainClient;
        }
        if (tlsClient == null) {
            tlsClient = createClient(/* hasTls= */ true);
        }
        return tlsClient;
    }

    /** @return the response, with any status; fails with {@link TrackerFailure} if there is none in time */
    Future<HttpResponse<?>> call(HttpRequest<?> request, Duration timeout) {
        return clientFor(request.getUri())
                .compose(open -> findProxy()
                        .compose(found -> once(open, request))
                        .recover(failure -> failure instanceof ResponseClosedException
                                ? once(open, request)
                                : Future.failedFuture(failure))
                        .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS))
                .recover(failure -> responseOf(failure, request.getUri().getAuthority()));
    }

    /** Rationale: the HTTP client does not resolve the name of a proxy. */
    private Future<?> findProxy() {
        return wayOut.proxy()
                .map(endpoint ->
                        reachable.of(endpoint).onSuccess(address -> proxy.set(new Proxy(Proxy.Type.SOCKS, address))))
                .orElseGet(Future::succeededFuture);
    }

    private static Future<HttpResponse<?>> once(HttpClient open, HttpRequest<?> request) {
        return FirstItem.of(open.exchange(request, BYTES, BYTES));
    }

    /** The HTTP client throws responses with an error status even if configured not to. */
    private Future<HttpResponse<?>> responseOf(Throwable failure, String target) {
        return failure instanceof HttpClientResponseException answer
                ? Future.succeededFuture(answer.getResponse())
                : Future.failedFuture(failureOf(failure, target));
    }

    private TrackerFailure failureOf(Throwable failure, String target) {
        if (failure instanceof ReadTimeoutException || failure instanceof TimeoutException) {
            return new TrackerFailure(
                    "no answer in time",
                    new ConnectionFailure(ConnectionFailure.Reason.TIMEOUT, target, wayOut.proxy()));
        }
        return failure instanceof ContentLengthExceededException
                ? new TrackerFailure(Kind.INVALID_ANSWER.with("the answer is too long"))
                : new TrackerFailure(wayOut.inWords(failure), wayOut.failure(failure, target));
    }

    /** The body of a response; empty if there is none. */
    static byte[] body(HttpResponse<?> response) {
        return response.getBody(byte[].class).orElse(new byte[0]);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        List<Future<HttpClient>> clients = tlsClient == null ? List.of(plainClient) : List.of(plainClient, tlsClient);
        Future.join(clients).onComplete(created -> {
            clients.stream()
                    .filter(Future::succeeded)
                    .forEach(client -> client.result().close());
            reachable.close();
        });
    }

    /** Converts the first item of a publisher to a future. */
    private static final class FirstItem<T> implements Subscriber<T> {
        private final Promise<T> answer = Promise.promise();

        private FirstItem() {}

        static <T> Future<T> of(Publisher<? extends T> publisher) {
            FirstItem<T> one = new FirstItem<>();
            publisher.subscribe(one);
            return one.answer.future();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(1);
        }

        @Override
        public void onNext(T next) {
            answer.tryComplete(next);
        }

        @Override
        public void onError(Throwable failure) {
            answer.tryFail(failure);
        }

        @Override
        public void onComplete() {
            answer.tryFail("no answer");
        }
    }
}
