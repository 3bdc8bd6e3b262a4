package org.kindling.peer.shell.tracker;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.vertx.core.Future;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.HttpAnnounce;
import org.kindling.protocol.bittorrent.HttpQueries;
import org.kindling.protocol.bittorrent.HttpReplyReader;
import org.kindling.protocol.bittorrent.PeerModel;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.bittorrent.TrackerRefusal;

/**
 * Announces to BitTorrent trackers over HTTP (BEP 3, 7, 23, 31). Returns the {@code tracker id} of an earlier reply, as
 * BEP 3 requires.
 *
 * <p>Follows {@linkplain TrackerRedirect redirects}. A refusal is recognised with any status. Rationale: BEP 3 requires
 * 200, but some trackers send others.
 */
final class HttpSwarm {
    private static final int OK = 200;
    private static final int REDIRECTS_MAX = 3;
    private static final int IDS_MAX = 256;
    private static final long MINUTE_MILLIS = 60_000;

    private final TrackerHttp trackerHttp;
    private final boolean isProxied;
    private final Map<String, Bytes> trackerIds = Collections.synchronizedMap(new BoundedMap<>(IDS_MAX));

    HttpSwarm(TrackerHttp trackerHttp, boolean isProxied) {
        this.trackerHttp = trackerHttp;
        this.isProxied = isProxied;
    }

    Future<SwarmReply> announce(TrackerUrl tracker, SwarmAnnounce announce) {
        String trackerIdKey = tracker.text() + " " + announce.peerId();
        HttpAnnounce query = new HttpAnnounce(
                isProxied ? unreachable(announce) : announce,
                PeerModel.COMPACT,
                Bytes.EMPTY,
                trackerIds.getOrDefault(trackerIdKey, Bytes.EMPTY),
                List.of());
        URI uri = URI.create(tracker.text() + (tracker.hasQuery() ? "&" : "?") + HttpQueries.encode(query));
        return call(tracker, uri, REDIRECTS_MAX).compose(HttpSwarm::read).onSuccess(reply -> {
            if (!reply.notes().trackerId().isEmpty()) {
                trackerIds.put(trackerIdKey, reply.notes().trackerId());
            }
        });
    }

    private Future<HttpResponse<?>> call(TrackerUrl tracker, URI uri, int redirectsMax) {
        return trackerHttp.call(HttpRequest.GET(uri), TrackerHttp.SWARM_TIMEOUT).compose(response -> {
            Optional<URI> target =
                    redirectsMax == 0 ? Optional.empty() : TrackerRedirect.target(tracker, uri, response);
            return target.isPresent()
                    ? call(tracker, target.get(), redirectsMax - 1)
                    : Future.succeededFuture(response);
        });
    }

    /** Rationale: the tracker sees the proxy's address, where no peer can connect to this one. */
    private static SwarmAnnounce unreachable(SwarmAnnounce announce) {
        return new SwarmAnnounce(
                announce.infoHash(), announce.peerId(), 0, announce.progress(), announce.event(), announce.want());
    }

    private static Future<SwarmReply> read(HttpResponse<?> response) {
        boolean isOk = response.code() == OK;
        try {
            return HttpReplyReader.announced(TrackerHttp.body(response))
                    .fold(
                            reply -> isOk ? Future.succeededFuture(reply) : unexpectedStatus(response.code()),
                            refusal -> Future.failedFuture(failureOf(refusal)));
        } catch (MalformedException nonsense) {
            return isOk
                    ? Future.failedFuture(new TrackerFailure(Kind.INVALID_ANSWER.with(
                            "not the answer of a BitTorrent tracker: " + nonsense.getMessage())))
                    : unexpectedStatus(response.code());
        }
    }

    private static Future<SwarmReply> unexpectedStatus(int status) {
        return Future.failedFuture(new TrackerFailure(Kind.INVALID_ANSWER.with("answered with HTTP status " + status
                + ", which no BitTorrent tracker uses; the URL of a Kindling tracker has no /announce")));
    }

    private static TrackerFailure failureOf(TrackerRefusal refusal) {
        boolean isFinal = refusal.retryMinutes() == TrackerRefusal.NEVER;
        return new TrackerFailure(
                Kind.REFUSED.with("refused: " + refusal.reason()),
                isFinal ? Event.TrackerSilent.FOR_EVER : refusal.retryMinutes() * MINUTE_MILLIS);
    }
}
