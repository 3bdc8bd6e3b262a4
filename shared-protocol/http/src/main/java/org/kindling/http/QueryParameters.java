package org.kindling.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The query parameters that a route knows. Others are ignored and named in a header of the response; they are refused
 * if the client sends {@code Prefer: handling=strict} (RFC 7240 §4.4).
 *
 * <p>Rationale: libraries and proxies add parameters of their own, but with a misspelt filter the response contains
 * everything.
 */
record QueryParameters(List<String> known) implements Handler<RoutingContext> {
    static final String PREFER = "Prefer";
    static final String APPLIED = "Preference-Applied";
    static final String IGNORED = "Ignored-Parameters";

    /** Rationale: proxies refuse responses with long headers. */
    private static final int NAMES_MAX = 8;

    private static final Pattern QUOTED_LIST = Pattern.compile("\"[^\",]*+,[^\"]*+\"(?=\\s*(?:[,;]|$))");
    private static final Pattern HANDLING = Pattern.compile("(?is)\\s*handling\\s*=.*");
    private static final Pattern STRICT = Pattern.compile("(?is)\\s*handling\\s*=\\s*(\"?)strict\\1\\s*(;.*)?");

    @Override
    public void handle(RoutingContext context) {
        List<String> unknown = context.queryParams().names().stream()
                .filter(name -> known.stream().noneMatch(name::equalsIgnoreCase))
                .limit(NAMES_MAX)
                .map(Problem::printable)
                .toList();
        boolean isStrict = isStrict(context.request().headers().getAll(PREFER));
        HttpServerResponse response = context.response();
        response.headers().add("Vary", PREFER);
        if (isStrict) {
            response.putHeader(APPLIED, "handling=strict");
        }
        if (unknown.isEmpty()) {
            context.next();
        } else if (isStrict) {
            refusal(unknown.get(0)).answer(context);
        } else {
            response.putHeader(
                    IGNORED,
                    unknown.stream()
                            .map(name -> URLEncoder.encode(name, UTF_8).replace("+", "%20"))
                            .collect(Collectors.joining(", ")));
            context.next();
        }
    }

    /** Only the first {@code handling} counts (§2). */
    static boolean isStrict(List<String> headers) {
        return headers.stream()
                .flatMap(header -> Arrays.stream(
                        QUOTED_LIST.matcher(header).replaceAll("\"\"").split(",", -1)))
                .filter(preference -> HANDLING.matcher(preference).matches())
                .findFirst()
                .filter(preference -> STRICT.matcher(preference).matches())
                .isPresent();
    }

    private Problem refusal(String name) {
        String allowed = known.isEmpty() ? "none" : String.join(", ", known);
        return Problem.badRequest("unknown query parameter '" + name + "'; allowed here: " + allowed)
                .because("invalid-parameter", Map.of("parameter", name));
    }
}
