package org.kindling.tracker.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Locale;
import java.util.function.Consumer;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;
import org.kindling.tracker.http.AnnounceParser.Admission;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code POST /v1/announce}: reads the body and asks the directory on the event loop, and verifies the signature on a
 * worker thread.
 */
final class AnnounceRoute {
    private static final Logger LOG = LoggerFactory.getLogger(AnnounceRoute.class);

    /** Time for the client to read the error before the connection is closed. */
    private static final long CLOSE_DELAY_MILLIS = 1_000;

    private final HttpContext httpContext;
    private final AnnounceParser parser;
    private final WorkerExecutor workers;
    private final DialBack dialBack;
    private final HttpReply httpReply;
    private int verifications;

    AnnounceRoute(HttpContext httpContext, AnnounceParser parser, WorkerExecutor workers, DialBack dialBack) {
        this.httpContext = httpContext;
        this.parser = parser;
        this.workers = workers;
        this.dialBack = dialBack;
        this.httpReply = new HttpReply(httpContext.metrics());
    }

    void handle(HttpServerRequest request) {
        if (!isJson(request)) {
            refuseUnread(request, HttpError.NOT_JSON);
            return;
        }
        BodyReader.read(
                httpContext.vertx(),
                request,
                httpContext.limits().requests(),
                body -> verify(request, body),
                httpError -> refuseUnread(request, httpError));
    }

    private void verify(HttpServerRequest request, Buffer body) {
        if (verifications >= httpContext.limits().verificationsMax()) {
            httpReply.refuse(request, HttpError.BUSY);
            return;
        }
        verifications++;
        byte[] bytes = body.getBytes();
        workers.executeBlocking(() -> parseTimed(bytes), false)
                .onComplete(done -> verifications--)
                .compose(admission -> answer(request, admission))
                .onFailure(cause -> fail(request, cause));
    }

    /** Answers with an internal error, unless the client has closed the connection. */
    private void fail(HttpServerRequest request, Throwable cause) {
        HttpServerResponse response = request.response();
        if (!response.closed() && !response.ended()) {
            LOG.error("could not answer an announce", cause);
            httpReply.refuse(request, HttpError.OUR_MISTAKE);
        }
    }

    private Admission parseTimed(byte[] body) {
        long startNanos = System.nanoTime();
        Admission admission = parser.parse(body);
        httpContext.metrics().verifiedInNanos(System.nanoTime() - startNanos);
        return admission;
    }

    private Future<Void> answer(HttpServerRequest request, Admission admission) {
        return admission.fold(
                admitted -> announce(request, admitted.announce()),
                rejected -> httpReply.refuse(request, rejected.refusal()));
    }

    private Future<Void> announce(HttpServerRequest request, VerifiedAnnounce announce) {
        SeenHost seen = httpContext.clients().seen(request);
        httpContext.metrics().announced(httpContext.now());
        httpContext
                .metrics()
                .versions()
                .announced(announce.record().nodeId(), request.getHeader("User-Agent"), httpContext.now());
        httpContext.clients().announced(seen, announce, httpContext.now());
        return httpContext
                .directory()
                .announce(announce, seen, httpContext.now())
                .fold(
                        welcome -> {
                            if (welcome.reply().isToldToWait()) {
                                httpContext.metrics().toldToWait();
                            } else {
                                httpContext.metrics().welcomed();
                                dialBack.check(announce, seen);
                            }
                            return httpReply.json(request, Buffer.buffer(AnnounceJson.encode(welcome.reply())));
                        },
                        refused -> httpReply.refuse(request, refused));
    }

    /**
     * Refuses before the body has been read. The rest of the body must not be parsed as another request, so the
     * connection is closed after a delay.
     */
    private void refuseUnread(HttpServerRequest request, HttpError httpError) {
        request.response().putHeader("Connection", "close");
        httpReply
                .refuse(request, httpError)
                .onComplete(written -> httpContext
                        .vertx()
                        .setTimer(
                                CLOSE_DELAY_MILLIS,
                                expired -> request.connection().close()));
    }

    private static boolean isJson(HttpServerRequest request) {
        String contentType = request.getHeader("Content-Type");
        return contentType != null
                && contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT).equals(AnnounceJson.MEDIA_TYPE);
    }

    /**
     * Reads the body of one request within the limits of size and time. Calls exactly one handler once, or none if the
     * client closes the connection.
     *
     * <p>Data beyond the limits is discarded.
     */
    private static final class BodyReader {
        private final Vertx vertx;
        private final HttpLimits.Requests limits;
        private final Buffer body = Buffer.buffer();
        private final Consumer<Buffer> complete;
        private final Consumer<HttpError> refused;
        private boolean isDone;

        private BodyReader(
                Vertx vertx, HttpLimits.Requests limits, Consumer<Buffer> complete, Consumer<HttpError> refused) {
            this.vertx = vertx;
            this.limits = limits;
            this.complete = complete;
            this.refused = refused;
        }

        /** Must be called from the request handler, before any part of the body is delivered. */
        static void read(
                Vertx vertx,
                HttpServerRequest request,
                HttpLimits.Requests limits,
                Consumer<Buffer> complete,
                Consumer<HttpError> refused) {
            new BodyReader(vertx, limits, complete, refused).start(request);
        }

        private void start(HttpServerRequest request) {
            long timer =
                    vertx.setTimer(limits.bodyMillisMax(), expired -> end(() -> refused.accept(HttpError.TOO_SLOW)));
            request.handler(this::append);
            request.exceptionHandler(closed -> {
                vertx.cancelTimer(timer);
                isDone = true;
            });
            request.endHandler(end -> {
                vertx.cancelTimer(timer);
                end(() -> complete.accept(body));
            });
        }

        private void append(Buffer chunk) {
            if (isDone) {
                return;
            }
            if (body.length() + chunk.length() > limits.bodyBytesMax()) {
                end(() -> refused.accept(HttpError.TOO_LARGE));
            } else {
                body.appendBuffer(chunk);
            }
        }

        private void end(Runnable outcome) {
            if (!isDone) {
                isDone = true;
                outcome.run();
            }
        }
    }
}
