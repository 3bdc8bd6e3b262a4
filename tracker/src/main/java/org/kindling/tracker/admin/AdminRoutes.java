package org.kindling.tracker.admin;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute;
import org.kindling.api.TrackerRoutes;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.tracker.DroppedLeasesAnswer;
import org.kindling.api.tracker.ModeAnswer;
import org.kindling.api.tracker.ModeRequest;
import org.kindling.api.tracker.ServedNetworksAnswer;
import org.kindling.api.tracker.TrackerMode;
import org.kindling.http.ApiHttp;
import org.kindling.http.Gate;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.ServedNetworks.Choice;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.service.NetworkCoverage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /v1/networks} and {@code /v1/mode}: the networks in the directory and the networks that are served. Every
 * request needs the token, reads too.
 *
 * <p>Rationale: full network ids are shown only here. A full id is all that is needed to announce in a network.
 *
 * <p>Changes are applied one after another, and each is stored before it takes effect. Rationale: a restart must not
 * lose a change that was confirmed.
 */
final class AdminRoutes {
    /** Networks listed individually, in addition to those on the whitelist. */
    private static final int RECENT_MAX = 1_000;

    private static final List<HttpMethod> READING = List.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    private static final int BODY_BYTES_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(AdminRoutes.class);

    private final Vertx vertx;
    private final Directory directory;
    private final InstantSource clock;
    private final ServedNetworks served;
    private final AdminOptions.Keeper keeper;
    private final Router router;
    private Future<Choice> lastChange = Future.succeededFuture();

    AdminRoutes(Vertx vertx, Directory directory, InstantSource clock, AdminOptions options) {
        this.vertx = vertx;
        this.directory = directory;
        this.clock = clock;
        this.served = options.served();
        this.keeper = options.keeper();
        this.router = Router.router(vertx);
        Gate gate = new Gate(vertx, options.names(), options.token(), options.tokenPlace());
        router.route().handler(gate::admit);
        router.route().failureHandler(ApiHttp::ignoreClosed);
        router.route().handler(context -> {
            if (READING.contains(context.request().method())) {
                gate.admitOwner(context);
            } else {
                gate.admitChange(context);
            }
        });
        PathMethods paths = new PathMethods(router);
        route(paths, TrackerRoutes.ADMIN_NETWORKS).handler(this::list);
        route(paths, TrackerRoutes.ADMIN_ADD).handler(this::add);
        route(paths, TrackerRoutes.ADMIN_REMOVE).handler(this::remove);
        route(paths, TrackerRoutes.ADMIN_DROP).handler(this::drop);
        route(paths, TrackerRoutes.ADMIN_MODE)
                .handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX))
                .handler(this::mode);
        paths.answerOthers();
        addErrorHandlers();
    }

    private static Route route(PathMethods paths, ApiRoute<?, ?> route) {
        return paths.route(HttpMethod.valueOf(route.method().name()), route.routerPath());
    }

    Router router() {
        return router;
    }

    private void list(RoutingContext context) {
        long nowMillis = clock.millis();
        Choice choice = served.choice();
        TreeSet<NetworkId> listed = new TreeSet<>(choice.listed());
        List<ServedNetworksAnswer.Network> networks = new ArrayList<>();
        listed.forEach(network -> networks.add(entry(directory.networkCoverage(network, nowMillis), true)));
        directory.recentNetworks(RECENT_MAX, nowMillis).stream()
                .filter(network -> !listed.contains(network))
                .forEach(network -> networks.add(entry(directory.networkCoverage(network, nowMillis), false)));
        int present = directory.directoryCounts(0, nowMillis).networks();
        answer(context, new ServedNetworksAnswer(mode(choice), choice.listed().size(), present, networks));
    }

    private void add(RoutingContext context) {
        network(context)
                .ifPresent(network -> change(context, before -> {
                    boolean isFull = before.listed().size() >= ServedNetworks.LISTED_MAX
                            && !before.listed().contains(network);
                    if (isFull) {
                        String detail =
                                "the whitelist already has the maximum of " + ServedNetworks.LISTED_MAX + " networks";
                        throw new Refused(new Problem(409, "list-full", "The whitelist is full", detail));
                    }
                    return before.with(network);
                }));
    }

    private void remove(RoutingContext context) {
        network(context)
                .ifPresent(network -> change(context, before -> {
                    if (!before.listed().contains(network)) {
                        throw new Refused(Problem.notFound("this network is not on the whitelist"));
                    }
                    return before.without(network);
                }));
    }

    private void drop(RoutingContext context) {
        network(context).ifPresent(network -> {
            NetworkCoverage before = directory.networkCoverage(network, clock.millis());
            directory.drop(network);
            LOG.info("dropped network={} peers={} barePeers={}", network, before.peers(), before.barePeers());
            answer(context, new DroppedLeasesAnswer(network, before.peers(), before.barePeers()));
        });
    }

    private void mode(RoutingContext context) {
        TrackerMode mode = requestedMode(context);
        if (mode != TrackerMode.UNKNOWN) {
            change(context, before -> before.opened(mode == TrackerMode.OPEN));
        } else {
            Problem.badRequest("send {\"mode\": \"open\"} or {\"mode\": \"whitelist\"}")
                    .answer(context);
        }
    }

    private static TrackerMode requestedMode(RoutingContext context) {
        try {
            JsonObject body = context.body().asJsonObject();
            return body == null
                    ? TrackerMode.UNKNOWN
                    : Json.convert(body.getMap(), ModeRequest.class).mode();
        } catch (DecodeException | ClassCastException | MalformedJsonException malformed) {
            return TrackerMode.UNKNOWN;
        }
    }

    /** Computes the new choice from the current one, after all earlier changes have been applied. */
    private interface Edit {
        Choice of(Choice before) throws Refused;
    }

    /** The change is not allowed. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Problem problem;

        Refused(Problem problem) {
            super(problem.detail());
            this.problem = problem;
        }
    }

    private void change(RoutingContext context, Edit edit) {
        lastChange = lastChange
                .transform(before -> apply(edit))
                .compose(this::store)
                .onSuccess(choice -> {
                    served.choose(choice);
                    directory.dropUnserved();
                    LOG.info(
                            "changed the served networks mode={} listed={}",
                            Slug.of(mode(choice)),
                            choice.listed().size());
                    answer(context, new ModeAnswer(mode(choice), choice.listed().size()));
                })
                .onFailure(cause -> fail(context, cause));
    }

    private Future<Choice> apply(Edit edit) {
        try {
            return Future.succeededFuture(edit.of(served.choice()));
        } catch (Refused refused) {
            return Future.failedFuture(refused);
        }
    }

    private Future<Choice> store(Choice choice) {
        return vertx.executeBlocking(() -> {
            keeper.keep(choice);
            return choice;
        });
    }

    private static void fail(RoutingContext context, @Nullable Throwable cause) {
        if (cause instanceof Refused refused) {
            refused.problem.answer(context);
            return;
        }
        if (cause instanceof HttpClosedException || context.response().closed()) {
            return;
        }
        if (cause instanceof IOException) {
            new Problem(503, "not-kept", "The change could not be stored", "nothing has changed: " + cause.getMessage())
                    .answer(context);
            return;
        }
        LOG.error("could not answer the request method={}", context.request().method(), cause);
        new Problem(500, "internal", "Internal error", "the log of the tracker has the details").answer(context);
    }

    /** The network id in the path. If it is malformed, answers the request and returns empty. */
    private static Optional<NetworkId> network(RoutingContext context) {
        try {
            return Optional.of(new NetworkId(Hash.fromHex(context.pathParam("id"))));
        } catch (IllegalArgumentException malformed) {
            Problem.badRequest("a network id has 64 hexadecimal digits").answer(context);
            return Optional.empty();
        }
    }

    private static TrackerMode mode(Choice choice) {
        return choice.isOpen() ? TrackerMode.OPEN : TrackerMode.WHITELIST;
    }

    private static ServedNetworksAnswer.Network entry(NetworkCoverage coverage, boolean isListed) {
        return new ServedNetworksAnswer.Network(
                coverage.network(),
                isListed,
                coverage.peers(),
                coverage.vettedPeers(),
                coverage.barePeers(),
                coverage.announces());
    }

    private static void answer(RoutingContext context, Record answer) {
        context.response().putHeader("Content-Type", ApiRoute.JSON).end(Json.write(answer));
    }

    private void addErrorHandlers() {
        router.errorHandler(
                404,
                context -> Problem.notFound("this API has /v1/networks and /v1/mode")
                        .answer(context));
        router.errorHandler(
                413,
                context -> new Problem(413, "too-large", "Too large", "a body has at most " + BODY_BYTES_MAX + " bytes")
                        .answer(context));
        router.errorHandler(
                400,
                context -> Problem.badRequest("docs/tracker.md describes the requests")
                        .answer(context));
        router.errorHandler(500, context -> fail(context, context.failure()));
    }
}
