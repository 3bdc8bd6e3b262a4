package org.kindling.peer.shell.api;

import java.util.List;
import org.kindling.http.AllowedOrigins;
import org.kindling.tracker.gate.HostNames;

/**
 * Options of a peer's API server.
 *
 * @param host address to bind; loopback by default
 * @param port 0 for any free one
 * @param token required for changes, as {@code Authorization: Bearer …}
 * @param hostNames names accepted in the Host header, besides loopback and {@code host}
 * @param origins of web pages that may use the API, besides its own
 */
public record ApiOptions(String host, int port, String token, List<String> hostNames, AllowedOrigins origins) {
    public ApiOptions {
        hostNames = List.copyOf(hostNames);
    }

    /** No pages of other origins. */
    public ApiOptions(String host, int port, String token, List<String> hostNames) {
        this(host, port, token, hostNames, AllowedOrigins.NONE);
    }

    /** All accepted host names. */
    HostNames names() {
        return new HostNames(host, hostNames);
    }

    public static ApiOptions loopback(int port, String token) {
        return new ApiOptions("127.0.0.1", port, token, List.of());
    }
}
