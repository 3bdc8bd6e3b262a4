package org.kindling.localnet.show;

import io.nayuki.qrcodegen.QrCode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.json.Json;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.EventReaders;
import org.kindling.http.Gate;
import org.kindling.http.MovingServer;
import org.kindling.http.Page;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.protocol.identity.Capsule;
import org.kindling.tracker.gate.HostNames;

/**
 * Serves the page of the comparison. Any viewer may watch; actions require the token, which the page takes from its
 * address.
 */
final class ShowServer {
    private static final ConnectionLimiter.Limits LIMITS = ConnectionLimiter.Limits.standard();
    private static final int TOKEN_BYTES = 16;

    private final Vertx vertx;
    private final Show show;

    /** The actions that are in no failure plan, by name; only the page's own networks have them. */
    private final Map<String, BooleanSupplier> others = new LinkedHashMap<>();

    private final boolean isOpenToOthers;
    private final EventReaders readers;
    private final ConnectionLimiter connections =
            new ConnectionLimiter(LIMITS, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final Page page = Page.of(ShowServer.class, "show.html");
    private final MovingServer server;
    private final long sweepTimer;

    /**
     * @param loop the current event loop
     * @param isOpenToOthers whether peers on other machines can join
     */
    private ShowServer(Vertx vertx, Context loop, Show show, HostNames names, String token, boolean isOpenToOthers) {
        this.vertx = vertx;
        this.show = show;
        others.put(ShowRun.FILE, show::sendFile);
        others.put(ShowRun.KILL_ORIGIN, show::killOrigin);
        others.put(ShowRun.BLACKOUT, show::blackOut);
        others.put("restart", show::restart);
        this.isOpenToOthers = isOpenToOthers;
        this.readers = new EventReaders(vertx, loop);
        Router router = router(new Gate(vertx, names, token, "the address that the command prints"));
        this.server = new MovingServer(
                vertx,
                () -> vertx.createHttpServer(ApiHttp.options().setCompressionSupported(true))
                        .connectionHandler(connections::opened)
                        .invalidRequestHandler(ApiHttp::refuseInvalid)
                        .requestHandler(request -> {
                            connections.heard(request.connection());
                            router.handle(request);
                        }));
        this.sweepTimer = vertx.setPeriodic(LIMITS.sweepMillis(), timer -> connections.sweep());
    }

    /** A new token for the actions. */
    static String token() {
        byte[] secret = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** Starts to listen; fails if the address cannot be bound. */
    static Future<ShowServer> start(
            Vertx vertx, Show show, HostNames names, int port, String token, boolean isOpenToOthers) {
        Promise<ShowServer> started = Promise.promise();
        Context loop = vertx.getOrCreateContext();
        loop.runOnContext(now -> {
            ShowServer created = new ShowServer(vertx, loop, show, names, token, isOpenToOthers);
            created.server.listen(port, names.host()).map(created).onComplete(started);
        });
        return started.future();
    }

    private Router router(Gate gate) {
        Router router = Router.router(vertx);
        router.route().handler(gate::admit);
        router.route().failureHandler(ApiHttp::ignoreClosed);
        PathMethods paths = new PathMethods(router);
        paths.route(HttpMethod.GET, "/")
                .handler(context -> context.response()
                        .putHeader("Content-Type", Page.MEDIA_TYPE)
                        .putHeader("Content-Security-Policy", page.policy())
                        .end(page.html()));
        paths.route(HttpMethod.GET, "/history").handler(context -> answer(context, 200, Json.write(show.history())));
        paths.route(HttpMethod.GET, "/events").handler(this::listen);
        paths.route(HttpMethod.GET, "/invitation").handler(this::invitation);
        paths.route(HttpMethod.POST, "/actions/:name").handler(gate::admitChangeFromPage);
        paths.route(HttpMethod.POST, "/actions/:name").handler(this::act);
        paths.answerOthers();
        router.errorHandler(404, context -> Problem.notFound("the page is at /").answer(context));
        return router;
    }

    private static void answer(RoutingContext context, int status, String json) {
        context.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .end(json);
    }

    private void listen(RoutingContext context) {
        if (readers.open(context, "state of the networks")) {
            if (!context.response().ended()) {
                connections.listens(context.request().connection());
            }
        } else {
            Problem.unavailable("there are " + EventReaders.READERS_MAX + " viewers already")
                    .answer(context);
        }
    }

    /** Sends a frame to all viewers. */
    void send(PageFrame frame) {
        if (readers.isRead()) {
            readers.send("data: " + Json.write(frame) + "\n\n");
        }
    }

    boolean isWatched() {
        return readers.isRead();
    }

    private void act(RoutingContext context) {
        String name = context.pathParam("name");
        Optional<Kind> action = Stream.of(Kind.values())
                .filter(kind -> ShowRun.name(kind).equals(name))
                .findFirst();
        BooleanSupplier other = others.get(name);
        if (action.isEmpty() && other == null) {
            String names = Stream.of(Kind.values()).map(ShowRun::name).collect(Collectors.joining(", "));
            Problem.notFound("actions are: " + names + ", " + String.join(", ", others.keySet()))
                    .answer(context);
        } else if (!action.map(show::offers).orElseGet(show::isRepeatable)) {
            new Problem(409, "not-offered", "Not offered", "only the networks of 'kindling show' have this action")
                    .answer(context);
        } else if (other == null ? show.perform(action.orElseThrow()) : other.getAsBoolean()) {
            answer(context, 202, "{}");
        } else {
            new Problem(409, "starting", "Not ready", "the networks are starting; try again in a moment")
                    .answer(context);
        }
    }

    /** @param code the capsule as a QR code, in rows of 0 and 1 */
    private record PageInvitation(String capsule, List<String> code) {}

    private void invitation(RoutingContext context) {
        if (!isOpenToOthers) {
            answer(context, 200, "{}");
            return;
        }
        vertx.executeBlocking(show::invitation, false)
                .onSuccess(capsule -> answer(
                        context,
                        200,
                        capsule.map(Capsule::text)
                                .map(text -> Json.write(new PageInvitation(text, code(text))))
                                .orElse("{}")))
                .onFailure(failure -> Problem.unavailable(String.valueOf(failure.getMessage()))
                        .answer(context));
    }

    private static List<String> code(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        List<String> rows = new ArrayList<>();
        for (int y = 0; y < code.size; y++) {
            StringBuilder row = new StringBuilder();
            for (int x = 0; x < code.size; x++) {
                row.append(code.getModule(x, y) ? '1' : '0');
            }
            rows.add(row.toString());
        }
        return rows;
    }

    int port() {
        return server.actualPort();
    }

    Future<Void> close() {
        readers.close();
        vertx.cancelTimer(sweepTimer);
        return server.close();
    }
}
