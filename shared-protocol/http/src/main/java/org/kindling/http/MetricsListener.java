package org.kindling.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Serves {@code /metrics}, {@code /livez} and {@code /readyz} for the services of one process, without a token and
 * under any host name. Until its services run, the process is alive and not ready.
 */
public final class MetricsListener {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final long ANSWER_SECONDS_MAX = 5;
    private static final Pattern METRIC_NAME = Pattern.compile("^(?:# \\w+ )?(\\w*).*");

    /** The limit per host leaves room for probes while another host opens many connections. */
    private static final ConnectionLimiter.Limits CONNECTIONS = new ConnectionLimiter.Limits(
            /* connectionsMax= */ 256, /* perHostMax= */ 16, /* idleMillis= */ 90_000, /* sweepMillis= */ 10_000);

    private final List<Monitored> services = new CopyOnWriteArrayList<>();
    private final int expected;

    /** @param expected how many services must run for the process to be ready */
    public MetricsListener(int expected) {
        this.expected = expected;
    }

    public void add(Monitored service) {
        services.add(service);
    }

    public void remove(Monitored service) {
        services.remove(service);
    }

    /** Listens until this Vert.x instance is closed, and returns the port. */
    public Future<Integer> listen(Vertx vertx, String address, int port) {
        ConnectionLimiter connections =
                new ConnectionLimiter(CONNECTIONS, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        Promise<Integer> bound = Promise.promise();
        vertx.runOnContext(here -> {
            vertx.setPeriodic(CONNECTIONS.sweepMillis(), timer -> connections.sweep());
            new MovingServer(
                            vertx,
                            () -> vertx.createHttpServer(ApiHttp.options())
                                    .connectionHandler(connections::opened)
                                    .invalidRequestHandler(ApiHttp::refuseInvalid)
                                    .requestHandler(request -> {
                                        if (connections.heard(request.connection())) {
                                            serve(request);
                                        }
                                    }))
                    .listen(port, address)
                    .map(MovingServer::actualPort)
                    .onComplete(bound);
        });
        return bound.future();
    }

    private void serve(HttpServerRequest request) {
        StandardHeaders.set(request, System.currentTimeMillis());
        HttpServerResponse response = request.response().putHeader("Cache-Control", "no-store");
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            new Problem(405, "method-not-allowed", "Method not allowed", "this listener only answers GET and HEAD")
                    .answer(response.putHeader("Allow", "GET, HEAD"));
            return;
        }
        switch (String.valueOf(request.path())) {
            case "/metrics" ->
                ask(
                        Monitored::metrics,
                        response,
                        texts -> response.putHeader("Content-Type", PROMETHEUS).end(merged(texts)));
            case "/livez" -> ask(service -> service.live().map(true), response, all -> confirm(response, "alive"));
            case "/readyz" -> ask(Monitored::unready, response, reasons -> ready(response, reasons));
            default ->
                Problem.notFound("this listener only serves /metrics, /livez and /readyz")
                        .answer(response);
        }
    }

    private <T> void ask(
            Function<Monitored, Future<T>> question, HttpServerResponse response, Consumer<List<T>> answer) {
        // A future of this event loop, because that of a service may be blocked.
        Future.fromCompletionStage(
                        Future.all(services.stream().map(question).toList()).toCompletionStage(),
                        Vertx.currentContext())
                .timeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .onSuccess(all -> answer.accept(all.list()))
                .onFailure(failure -> refuse(response, "not-answering"));
    }

    private void ready(HttpServerResponse response, List<Optional<String>> reasons) {
        if (reasons.size() < expected) {
            refuse(response, "not-running");
        } else {
            reasons.stream()
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresentOrElse(reason -> refuse(response, reason), () -> confirm(response, "ready"));
        }
    }

    private static void confirm(HttpServerResponse response, String status) {
        response.putHeader("Content-Type", "application/json").end("{\"status\":\"" + status + "\"}");
    }

    private static void refuse(HttpServerResponse response, String reason) {
        Problem.unavailable("see the log, or run 'kindling doctor'")
                .because(reason, Map.of())
                .answer(response);
    }

    /** Each service also measures its process, and a metric may appear only once. */
    private static String merged(List<String> texts) {
        Map<String, Integer> owners = new HashMap<>();
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < texts.size(); i++) {
            for (String line : texts.get(i).lines().toList()) {
                if (owners.merge(METRIC_NAME.matcher(line).replaceFirst("$1"), i, Math::min) == i) {
                    all.append(line).append('\n');
                }
            }
        }
        return all.toString();
    }
}
