package org.kindling.peer.shell.api.request;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kindling.api.ApiRoute;
import org.kindling.api.SessionRoutes;
import org.kindling.http.PathMethods;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.Check;
import org.kindling.protocol.ledger.Transaction;

/** The routes of a peer with their readers, as the ledger and the services declare them for one listener. */
public final class RouteTable {
    /** The first parts of the paths that describe the peer and the blocks that it has. */
    private static final Set<String> ABOUT_PEER = Set.of(
            "status",
            "network",
            "activity",
            "head",
            "blocks",
            "branches",
            "finality",
            "txs",
            "mempool",
            "peers",
            "discovery",
            "capsule",
            "bans",
            "wallets",
            "session",
            "events");

    private final boolean isPublic;
    private final int bodyBytesMax;
    private final List<Row<?>> rows = new ArrayList<>();
    private final List<Supplier<List<HttpConnection>>> busy = new ArrayList<>();
    private final List<Disclosure> disclosures = new ArrayList<>();
    private Function<ApiRoute<?, ?>, Future<Void>> gate = any -> Future.succeededFuture();

    /**
     * @param bodyReader reads the body of a POST; empty for the listener's own
     * @param handler its result is sent; empty if it responds itself
     */
    public record Row<A>(
            ApiRoute<?, A> route,
            Readers readers,
            Optional<Handler<RoutingContext>> bodyReader,
            BiFunction<RoutingContext, Requester, Optional<Future<A>>> handler) {

        /** Adds an entry for its method and path to a router. */
        public Route in(PathMethods paths) {
            return paths.route(
                    HttpMethod.valueOf(route.method().name()),
                    route.routerPath(),
                    route.query().toArray(String[]::new));
        }
    }

    /** Shows a restricted reader a transaction that its visibility hides. Runs within a query of the index. */
    public interface Disclosure {
        boolean shows(Index index, Visibility visibility, Transaction transaction);
    }

    public RouteTable(boolean isPublic, int bodyBytesMax) {
        this.isPublic = isPublic;
        this.bodyBytesMax = bodyBytesMax;
    }

    /** Whether the listener is the one for wallets, and not the operator's. */
    public boolean isPublic() {
        return isPublic;
    }

    /** Of a route without a reader of its own. */
    public int bodyBytesMax() {
        return bodyBytesMax;
    }

    /** Whether the answer of this route depends on the ledger, and not on the peer that is asked. */
    public static boolean readsLedger(ApiRoute<?, ?> route) {
        return route.equals(SessionRoutes.SIGN_IN)
                || route.method() == ApiRoute.Method.GET
                        && route.path().startsWith("/v1/")
                        && !ABOUT_PEER.contains(route.path().split("/", -1)[2]);
    }

    /** Lets each route that {@link #readsLedger} wait for this. */
    public void guard(Function<ApiRoute<?, ?>, Future<Void>> ledger) {
        gate = ledger;
    }

    /** A route for the operator only. */
    public <A> void serve(ApiRoute<?, A> route, Function<RoutingContext, Future<A>> handler) {
        serve(route, Readers.OPERATOR, (context, operator) -> handler.apply(context));
    }

    /** A route that is answered with the result of its handler, or with 503 if that takes some seconds. */
    public <A> void serve(
            ApiRoute<?, A> route, Readers readers, BiFunction<RoutingContext, Requester, Future<A>> handler) {
        BiFunction<RoutingContext, Requester, Future<A>> guarded = readsLedger(route)
                ? (context, who) -> gate.apply(route).compose(open -> handler.apply(context, who))
                : handler;
        add(new Row<>(route, readers, Optional.empty(), guarded.andThen(Optional::of)));
    }

    /** A route whose handler responds itself. */
    public void handle(ApiRoute<?, ?> route, Readers readers, BiConsumer<RoutingContext, Requester> handler) {
        handle(route, readers, Optional.empty(), handler);
    }

    /** The same, with another reader of the body. */
    public <A> void handle(
            ApiRoute<?, A> route,
            Readers readers,
            Optional<Handler<RoutingContext>> bodyReader,
            BiConsumer<RoutingContext, Requester> handler) {
        boolean readsLedger = readsLedger(route);
        add(new Row<>(route, readers, bodyReader, (context, requester) -> {
            Future<Void> open = readsLedger ? gate.apply(route) : Future.succeededFuture();
            if (open.succeeded()) {
                handler.accept(context, requester);
            } else {
                open.andThen(done -> {
                            if (done.succeeded()) {
                                handler.accept(context, requester);
                            }
                        })
                        .onFailure(context::fail);
            }
            return Optional.empty();
        }));
    }

    private void add(Row<?> row) {
        ApiRoute<?, ?> route = row.route();
        Check.argument(
                rows.stream()
                        .map(Row::route)
                        .noneMatch(other ->
                                other.method() == route.method() && other.path().equals(route.path())),
                "%s is served twice",
                route);
        // Sessions are checked for these paths only.
        boolean isForOperator = row.readers().circle() == Readers.Circle.OPERATOR;
        Check.argument(isForOperator || route.path().startsWith("/v1/"), "%s must be below /v1", route);
        if (!isPublic || !isForOperator) {
            rows.add(row);
        }
    }

    /** Those of this listener. */
    public List<Row<?>> rows() {
        return List.copyOf(rows);
    }

    /** Adds rows to a router, those with a fixed path first: {@code /v1/txs/{id}} also matches {@code /v1/txs/next}. */
    public static void mount(List<Row<?>> rows, PathMethods paths, Consumer<Row<?>> adder) {
        for (boolean hasParameter : List.of(false, true)) {
            rows.stream()
                    .filter(row -> row.route().path().contains("{") == hasParameter)
                    .forEach(adder);
            paths.answerOthers();
        }
    }

    /** An entry of the router whose further handlers have the body of a POST. */
    public Route withBody(Row<?> row, PathMethods paths) {
        Route added = row.in(paths);
        return row.route().method() == ApiRoute.Method.POST
                ? added.handler(row.bodyReader()
                        .orElseGet(() -> BodyHandler.create(false).setBodyLimit(bodyBytesMax)))
                : added;
    }

    /** Names connections that are not idle, however long ago their request came. */
    public void keepOpen(Supplier<List<HttpConnection>> connections) {
        busy.add(connections);
    }

    public List<HttpConnection> keptOpen() {
        return busy.stream().flatMap(each -> each.get().stream()).toList();
    }

    /** Lets restricted readers have proofs of further transactions. */
    public void disclose(Disclosure disclosure) {
        disclosures.add(disclosure);
    }

    public boolean isProvable(Index index, Visibility visibility, Transaction transaction) {
        return visibility.shows(transaction)
                || disclosures.stream().anyMatch(each -> each.shows(index, visibility, transaction));
    }
}
