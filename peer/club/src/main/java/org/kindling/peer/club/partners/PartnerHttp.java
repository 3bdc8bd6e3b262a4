package org.kindling.peer.club.partners;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.client.internal.LetterPart;
import org.kindling.peer.club.partners.step.PostAction;
import org.kindling.peer.club.partners.step.Refusal;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.Letter;

/** Requests to the public listeners of other ledgers. Redirects are not followed; time and size are bounded. */
final class PartnerHttp {
    private static final int CONNECT_MILLIS = 5_000;

    /** Less than the time after which a listener closes an idle connection. */
    private static final int KEEP_ALIVE_SECONDS = 20;

    private static final int CONNECTIONS_PER_HOST_MAX = 32;
    private static final int CODE_CHARACTERS_MAX = 40;

    /** A listener takes a large body from one address about every three seconds, and delays a refusal by one. */
    private static final long PART_PAUSE_MILLIS = 2_000;

    private static final int PART_RETRIES_MAX = 8;

    private final Vertx vertx;
    private final WayOut wayOut;
    private @Nullable HttpClient client;
    private boolean isClosed;

    PartnerHttp(Vertx vertx, WayOut wayOut) {
        this.vertx = vertx;
        this.wayOut = wayOut;
    }

    private static Refusal refusal(int status, byte[] body) {
        try {
            return new Refusal(
                    status,
                    Printable.of(Json.read(body, ProblemDetails.class).reason().orElse(""), CODE_CHARACTERS_MAX));
        } catch (MalformedJsonException noProblem) {
            return new Refusal(status, "");
        }
    }

    /**
     * Posts a letter, a large one in parts, each with the whole timeout. A peer that refuses the first part, as earlier
     * releases do, gets it whole.
     */
    Future<byte[]> post(PostAction.Envelope envelope) {
        ApiRoute.Target<byte[], byte[]> target = envelope.after()
                .map(mark -> PeerRoutes.LETTERS.at().with("after", mark.hex()))
                .orElseGet(PeerRoutes.LETTERS::at);
        Function<LetterPart, Future<byte[]>> once = part -> call(
                envelope.url(), part.target(), envelope.password(), part.body().toArray(), envelope.timeoutMillis());
        LetterPart whole = new LetterPart(target, envelope.letter());
        List<LetterPart> parts = LetterPart.of(target, envelope.letter().toArray());
        if (parts.isEmpty()) {
            return once.apply(whole);
        }
        Function<LetterPart, Future<byte[]>> send = part -> paced(() -> once.apply(part), PART_RETRIES_MAX);
        return send.apply(parts.get(0))
                .compose(
                        taken -> {
                            Future<byte[]> answer = Future.succeededFuture(taken);
                            for (LetterPart part : parts.subList(1, parts.size())) {
                                answer = answer.compose(earlier -> send.apply(part));
                            }
                            return answer;
                        },
                        failure -> failure instanceof Refusal ? send.apply(whole) : Future.failedFuture(failure));
    }

    private Future<byte[]> paced(Supplier<Future<byte[]>> request, int retries) {
        return request.get()
                .recover(failure -> retries > 0 && Refusal.is(failure, "too-many-requests")
                        ? vertx.timer(PART_PAUSE_MILLIS).compose(due -> paced(request, retries - 1))
                        : Future.failedFuture(failure));
    }

    /** @return the body of the answer */
    Future<byte[]> call(WalletUrl url, ApiRoute.Target<?, ?> target, Hash password, byte[] body, long timeoutMillis) {
        URI origin = URI.create(url.text());
        if (isClosed || origin.getHost() == null) {
            return Future.failedFuture(isClosed ? "the peer is leaving" : "it names no valid host");
        }
        boolean isTls = origin.getScheme().equals("https");
        Endpoint server = new Endpoint(
                origin.getHost().replaceAll("[\\[\\]]", ""),
                origin.getPort() >= 0 ? origin.getPort() : isTls ? 443 : 80);
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(target.route().method().name()))
                .setSsl(isTls)
                .setHost(server.host())
                .setPort(server.port())
                .setURI(target.uri())
                .setFollowRedirects(false)
                .setConnectTimeout(CONNECT_MILLIS)
                .putHeader("Authorization", "Bearer " + password.hex())
                // Otherwise an earlier release would take a part for a whole letter.
                .putHeader("Prefer", "handling=strict")
                .putHeader("Content-Type", "application/octet-stream");
        Promise<byte[]> answer = Promise.promise();
        long timer = vertx.setTimer(timeoutMillis, over -> answer.tryFail("no answer in time"));
        Endpoint hop = wayOut.firstHop(server);
        wayOut.names()
                .resolve(vertx, hop.host())
                .compose(addresses -> open(options, addresses, hop.port()))
                .onSuccess(request -> send(request, body, answer))
                .onFailure(answer::tryFail);
        return answer.future().onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Tries the addresses in turn. */
    private Future<HttpClientRequest> open(RequestOptions options, List<InetAddress> addresses, int port) {
        RequestOptions first = new RequestOptions(options);
        if (wayOut.isProxied()) {
            first.setProxyOptions(new ProxyOptions()
                    .setType(ProxyType.SOCKS5)
                    .setHost(addresses.get(0).getHostAddress())
                    .setPort(port));
        } else {
            first.setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(addresses.get(0), port)));
        }
        return client().request(first)
                .recover(failure -> addresses.size() == 1
                        ? Future.failedFuture(failure)
                        : open(options, addresses.subList(1, addresses.size()), port));
    }

    private HttpClient client() {
        if (isClosed) {
            throw new IllegalStateException("the peer is leaving");
        }
        if (client == null) {
            client = vertx.createHttpClient(
                    new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setKeepAliveTimeout(KEEP_ALIVE_SECONDS),
                    new PoolOptions().setHttp1MaxSize(CONNECTIONS_PER_HOST_MAX));
        }
        return client;
    }

    private static void send(HttpClientRequest request, byte[] body, Promise<byte[]> answer) {
        request.exceptionHandler(answer::tryFail);
        answer.future().onFailure(failure -> {
            if (!(failure instanceof Refusal)) {
                request.connection().close();
            }
        });
        request.send(Buffer.buffer(body))
                .onSuccess(response -> read(response, answer))
                .onFailure(answer::tryFail);
    }

    private static void read(HttpClientResponse response, Promise<byte[]> answer) {
        Buffer all = Buffer.buffer();
        response.exceptionHandler(answer::tryFail)
                .handler(part -> {
                    if (all.length() + part.length() > Letter.BYTES_MAX) {
                        answer.tryFail("its answer is too long");
                    } else {
                        all.appendBuffer(part);
                    }
                })
                .endHandler(end -> {
                    if (response.statusCode() == 200) {
                        answer.tryComplete(all.getBytes());
                    } else {
                        answer.tryFail(refusal(response.statusCode(), all.getBytes()));
                    }
                });
    }

    void close() {
        isClosed = true;
        if (client != null) {
            client.close();
        }
    }
}
