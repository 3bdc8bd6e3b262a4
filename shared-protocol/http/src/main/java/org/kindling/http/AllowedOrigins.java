package org.kindling.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.CorsHandler;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.kindling.protocol.identity.UrlHost;

/**
 * The origins (RFC 6454) of web pages that may use an API, through CORS.
 *
 * <p>There is no wildcard. Rationale: a page that may send requests may also send the token that its user enters, so
 * the operator must name each site.
 */
public final class AllowedOrigins {
    /** No other page than those of the API itself. */
    public static final AllowedOrigins NONE = new AllowedOrigins(List.of());

    private static final Pattern ORIGIN = Pattern.compile(
            "(https?://([a-z0-9._-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?|(chrome|moz)-extension://[0-9a-z-]+)");
    private static final Pattern DEFAULT_PORT =
            Pattern.compile("(?<=^http://.{1,255}):80$|(?<=^https://.{1,255}):443$");
    private static final int PREFLIGHT_SECONDS = 600;

    private final List<String> origins;

    /** @throws IllegalArgumentException if one of them is not an origin; the message says what is expected */
    public AllowedOrigins(List<String> origins) {
        this.origins = origins.stream().map(AllowedOrigins::normalised).toList();
    }

    /** As browsers send it: in lower case, without default port and final slash. */
    private static String normalised(String text) {
        String origin = UrlHost.withShortIpv6(text).toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!ORIGIN.matcher(origin).matches()) {
            throw new IllegalArgumentException("'" + text
                    + "' is not the origin of a web page, such as https://wallet.example or http://localhost:3000"
                    + (origin.equals("*") ? "; name each site, because a page can send the token" : ""));
        }
        return DEFAULT_PORT.matcher(origin).replaceFirst("");
    }

    /** Whether the request comes from a page of one of these origins. */
    boolean contain(HttpServerRequest request) {
        List<String> named = request.headers().getAll("Origin");
        return named.size() == 1 && origins.contains(named.get(0).toLowerCase(Locale.ROOT));
    }

    /** Answers a preflight request, or adds the CORS headers and continues. The request must be of these origins. */
    void admit(RoutingContext context) {
        String origin = context.request().getHeader("Origin");
        CorsHandler.create()
                .addOrigin(origin)
                .allowedMethod(HttpMethod.GET)
                .allowedMethod(HttpMethod.POST)
                .allowedMethod(HttpMethod.DELETE)
                .allowedHeader("Authorization")
                .allowedHeader("Content-Type")
                .allowedHeader("Last-Event-ID")
                .allowedHeader(QueryParameters.PREFER)
                .exposedHeader("Retry-After")
                .exposedHeader(QueryParameters.APPLIED)
                .exposedHeader(QueryParameters.IGNORED)
                .maxAgeSeconds(PREFLIGHT_SECONDS)
                .handle(context);
    }
}
