package org.kindling.peer.shell.tracker;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.IpAddress;

/**
 * The target of an HTTP redirect by a BitTorrent tracker.
 *
 * <p>Only URLs of BitTorrent trackers count. A redirect never leads from HTTPS to HTTP, nor from a public tracker to
 * this machine or its network. Rationale: a tracker must not make this peer send requests to other services.
 */
final class TrackerRedirect {
    private static final int REDIRECT_MIN = 300;
    private static final int REDIRECT_MAX = 399;

    /** One address of this machine and one of a private network. */
    private static final List<IpAddress> NEAR = Stream.of("127.0.0.1", "10.0.0.1")
            .flatMap(address -> IpAddress.parse(address).stream())
            .toList();

    private TrackerRedirect() {}

    /**
     * The URL to ask instead, with the query of the request if the redirect has none.
     *
     * @param tracker the configured tracker
     * @param asked the URL that was requested
     */
    static Optional<URI> target(TrackerUrl tracker, URI asked, HttpResponse<?> response) {
        String location = response.getHeaders().get(HttpHeaders.LOCATION);
        if (response.code() < REDIRECT_MIN || response.code() > REDIRECT_MAX || location == null) {
            return Optional.empty();
        }
        try {
            URI target = asked.resolve(URI.create(location.strip()));
            String path = target.toString().replaceFirst("[?#].*", "");
            String query = target.getRawQuery() == null ? asked.getRawQuery() : target.getRawQuery();
            boolean isDowngrade = "https".equals(asked.getScheme()) && !"https".equals(target.getScheme());
            return TrackerUrl.swarm(path)
                    .filter(next -> !isDowngrade && isAllowed(tracker, next))
                    .map(next -> URI.create(path + "?" + query));
        } catch (IllegalArgumentException notAUrl) {
            return Optional.empty();
        }
    }

    private static boolean isAllowed(TrackerUrl tracker, TrackerUrl next) {
        return NEAR.stream().allMatch(address -> tracker.canKnow(address) || !next.canKnow(address));
    }
}
