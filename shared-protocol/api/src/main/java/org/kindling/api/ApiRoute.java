package org.kindling.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.kindling.protocol.Check;

/**
 * One operation of an HTTP API: the server registers its handler with it, and a client makes its requests from it.
 *
 * @param path with its parameters in braces, as in OpenAPI: {@code /v1/txs/{id}}
 * @param query names of the parameters that the query may have
 * @param request type of the JSON body; {@code Void} if there is none, and {@code byte[]} if it is not JSON
 * @param answer type of a successful answer; a failure is a {@link org.kindling.api.problem.ProblemDetails}
 * @param mediaType of a successful answer
 * @param needsToken whether every request needs the bearer token. In a private network, all requests from other
 *     machines need it
 */
public record ApiRoute<Q, A>(
        Method method,
        String path,
        List<String> query,
        Class<Q> request,
        Class<A> answer,
        String mediaType,
        boolean needsToken) {
    public static final String JSON = "application/json";

    /** An HTTP method. */
    public enum Method {
        GET,
        POST,
        PUT,
        DELETE
    }

    /**
     * A route with the values of its parameters.
     *
     * @param uri the encoded path and query, to append to the URL of the server
     */
    public record Target<Q, A>(ApiRoute<Q, A> route, String uri) {
        /** This target with one more parameter in the query. */
        public Target<Q, A> with(String name, Object value) {
            Check.argument(route.query().contains(name), "%s has no parameter %s", route, name);
            return new Target<>(route, uri + (uri.indexOf('?') < 0 ? '?' : '&') + name + '=' + encoded(value));
        }
    }

    static <A> ApiRoute<Void, A> get(String path, Class<A> answer, String... query) {
        return new ApiRoute<>(Method.GET, path, List.of(query), Void.class, answer, JSON, false);
    }

    /** A route that changes something, and so needs the token. */
    static <Q, A> ApiRoute<Q, A> change(Method method, String path, Class<Q> request, Class<A> answer) {
        return new ApiRoute<>(method, path, List.of(), request, answer, JSON, true);
    }

    ApiRoute<Q, A> asking(String... names) {
        return new ApiRoute<>(method, path, List.of(names), request, answer, mediaType, needsToken);
    }

    ApiRoute<Q, A> answering(String otherMediaType) {
        return new ApiRoute<>(method, path, query, request, answer, otherMediaType, needsToken);
    }

    ApiRoute<Q, A> withToken() {
        return new ApiRoute<>(method, path, query, request, answer, mediaType, true);
    }

    /** The same route, for a client that reads only some fields of the answer. */
    public <P extends Record> ApiRoute<Q, P> readAs(Class<P> part) {
        return new ApiRoute<>(method, path, query, request, part, mediaType, needsToken);
    }

    /** @param values of the parameters in the path, in their order; hashes and keys in hex */
    public Target<Q, A> at(String... values) {
        StringBuilder uri = new StringBuilder();
        int from = 0;
        for (String value : values) {
            int open = path.indexOf('{', from);
            Check.argument(open >= 0, "%s has fewer than %s parameters", this, values.length);
            uri.append(path, from, open).append(encoded(value));
            from = path.indexOf('}', open) + 1;
        }
        Check.argument(path.indexOf('{', from) < 0, "%s has more than %s parameters", this, values.length);
        return new Target<>(this, uri.append(path, from, path.length()).toString());
    }

    /** The path as routers write it: {@code /v1/txs/:id}. */
    public String routerPath() {
        return path.replace('{', ':').replace("}", "");
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
