package org.kindling.peer.shell.api.answer;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.json.Json;
import org.kindling.http.Problem;
import org.kindling.peer.shell.PeerBusy;
import org.kindling.peer.shell.PeerStopped;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.RouteTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the result of a query to the peer, or its failure, into an HTTP response. */
public final class ApiReply {
    private static final Logger LOG = LoggerFactory.getLogger(ApiReply.class);
    private static final long TIMEOUT_SECONDS = 5;

    private ApiReply() {}

    /** Runs the handler of a route for a request that is admitted. */
    public static <A> void serve(RoutingContext context, RouteTable.Row<A> row, Requester who) {
        row.handler().apply(context, who).ifPresent(answer -> with(context, row.route(), answer));
    }

    /** Responds with the answer in the route's media type, or with 503 if there is none in time. */
    private static <A> void with(RoutingContext context, ApiRoute<?, A> route, Future<A> answer) {
        answer.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(body -> body instanceof byte[] bytes ? bytes : Json.writeBytes(body))
                .onSuccess(body -> end(context, 200, route.mediaType(), body))
                .onFailure(error -> failure(context, error));
    }

    /** @param answer a record of {@code org.kindling.api} */
    public static void json(RoutingContext context, int status, Record answer) {
        end(context, status, ApiRoute.JSON, Json.writeBytes(answer));
    }

    public static void end(RoutingContext context, int status, String type, byte[] body) {
        HttpServerResponse response = context.response();
        if (!response.headWritten() && !response.closed()) {
            response.setStatusCode(status).putHeader("Content-Type", type).end(Buffer.buffer(body));
        }
    }

    /** Responds with a problem. Only bugs are logged, not errors of the client or a peer that is busy or stopped. */
    public static void failure(RoutingContext context, @Nullable Throwable error) {
        problem(context, error).answer(context);
    }

    /** The problem that a failure means. Bugs are logged. */
    public static Problem problem(RoutingContext context, @Nullable Throwable error) {
        if (error instanceof RequestRejected requestRejected) {
            return requestRejected.problem();
        }
        if (error instanceof TimeoutException) {
            return ApiError.BUSY.problem("the peer is too busy to answer; try again");
        }
        if (error instanceof PeerBusy) {
            return ApiError.BUSY.problem(String.valueOf(error.getMessage()));
        }
        if (error instanceof PeerStopped) {
            return ApiError.STOPPED.problem(String.valueOf(error.getMessage()));
        }
        if (error instanceof HttpClosedException || context.response().closed()) {
            return Problem.badRequest("the client closed the connection before the end of its request");
        }
        LOG.error(
                "cannot respond to {} {}",
                context.request().method(),
                Problem.printable(context.request().path()),
                error);
        return new Problem(500, "internal", "Internal error", "this is a bug; the peer's log has the details");
    }

    /** Makes a router answer its own errors as problems. */
    public static void problems(Router router, int bodyBytesMax) {
        router.errorHandler(404, context -> ApiError.UNKNOWN_PATH.problem().answer(context));
        router.errorHandler(
                413,
                context -> new Problem(413, "too-large", "Too large", "a body has at most " + bodyBytesMax + " bytes")
                        .answer(context));
        router.errorHandler(
                400, context -> Problem.badRequest("see /openapi.yaml").answer(context));
        router.errorHandler(500, context -> failure(context, context.failure()));
    }
}
