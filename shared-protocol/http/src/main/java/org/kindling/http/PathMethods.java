package org.kindling.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The methods of each path of an API (RFC 9110 §9): HEAD wherever GET is allowed, OPTIONS everywhere, and 405 with an
 * {@code Allow} header for all others.
 */
public final class PathMethods {
    private final Router router;
    private final Map<String, Set<HttpMethod>> methods = new LinkedHashMap<>();

    public PathMethods(Router router) {
        this.router = router;
    }

    /**
     * A route for this method, which the path supports from now on. A route for GET also serves HEAD.
     *
     * @param parameters known in the query, named with the first route of this method and path. They are checked below
     *     {@code /v1} only. Rationale: monitoring systems and browsers add their own to probes and pages
     */
    public Route route(HttpMethod method, String path, String... parameters) {
        Set<HttpMethod> ofPath = methods.computeIfAbsent(path, added -> new LinkedHashSet<>());
        if (ofPath.add(method) && path.startsWith("/v1/")) {
            newRoute(method, path).handler(new QueryParameters(List.of(parameters)));
        }
        if (method.equals(HttpMethod.GET)) {
            ofPath.add(HttpMethod.HEAD);
        }
        return newRoute(method, path);
    }

    private Route newRoute(HttpMethod method, String path) {
        Route route = router.route(method, path);
        return method.equals(HttpMethod.GET) ? route.method(HttpMethod.HEAD) : route;
    }

    /** Answers all other methods of the paths so far, which must not get another {@link #route}. */
    public void answerOthers() {
        methods.forEach((path, supported) -> {
            String allowed = supported.stream().map(HttpMethod::name).collect(Collectors.joining(", ")) + ", OPTIONS";
            router.route(path).handler(context -> answer(context, allowed));
        });
        methods.clear();
    }

    private static void answer(RoutingContext context, String allowed) {
        context.response().putHeader("Allow", allowed);
        if (context.request().method().equals(HttpMethod.OPTIONS)) {
            context.response().setStatusCode(204).end();
        } else {
            new Problem(405, "method", "Method not allowed", "this path supports " + allowed).answer(context);
        }
    }
}
