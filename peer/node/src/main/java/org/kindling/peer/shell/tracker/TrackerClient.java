package org.kindling.peer.shell.tracker;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.protocol.announce.AnnounceRefusal;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.tracker.process.OwnBuild;

/**
 * Announces to trackers: to Kindling trackers over HTTP ({@code POST /v1/announce}), to BitTorrent trackers over HTTP
 * or UDP. One client serves all peers of a process; never blocks.
 */
public final class TrackerClient implements AutoCloseable {
    private static final int OK = 200;

    private final TrackerHttp trackerHttp;
    private final HttpSwarm http;
    private final UdpSwarm udp;

    private TrackerClient(TrackerHttp trackerHttp, HttpSwarm http, UdpSwarm udp) {
        this.trackerHttp = trackerHttp;
        this.http = http;
        this.udp = udp;
    }

    /** @param wayOut how requests leave this machine */
    public static TrackerClient open(Vertx vertx, WayOut wayOut) {
        TrackerHttp trackerHttp = TrackerHttp.open(vertx, wayOut);
        return new TrackerClient(
                trackerHttp,
                new HttpSwarm(trackerHttp, wayOut.isProxied()),
                new UdpSwarm(vertx, UdpQuery.Timeouts.standard(), wayOut));
    }

    /**
     * Announces this peer to a Kindling tracker and gets other peers.
     *
     * @param tracker base URL, from the configuration or a capsule
     * @return its reply; fails with {@link TrackerFailure} within a few seconds
     */
    public Future<AnnounceReply> announce(String tracker, Announce announce) {
        URI uri;
        try {
            uri = below(TrackerUrl.parse(tracker), "v1/announce");
        } catch (IllegalArgumentException invalid) {
            return Future.failedFuture(new TrackerFailure(Kind.INVALID_URL.with(String.valueOf(invalid.getMessage()))));
        }
        HttpRequest<byte[]> request = HttpRequest.POST(uri, AnnounceJson.encode(announce))
                .header("User-Agent", "kindling/" + OwnBuild.VERSION)
                .contentType(MediaType.APPLICATION_JSON_TYPE)
                .accept(MediaType.APPLICATION_JSON_TYPE, MediaType.of(AnnounceJson.REFUSAL_MEDIA_TYPE));
        return trackerHttp.call(request, TrackerHttp.TIMEOUT).compose(TrackerClient::read);
    }

    /**
     * Announces this peer to a BitTorrent tracker.
     *
     * @return its reply; fails with {@link TrackerFailure}, over HTTP within 30 s per URL, over UDP within 45 s
     */
    public Future<SwarmReply> announce(TrackerUrl tracker, SwarmAnnounce announce) {
        Future<SwarmReply> answer = tracker.language() == TrackerUrl.Language.UDP
                ? udp.announce(tracker, announce)
                : http.announce(tracker, announce);
        return answer.map(reply ->
                        reply.withWarning(tracker.withoutKeyIn(reply.notes().warning())))
                .recover(failure -> Future.failedFuture(
                        failure instanceof TrackerFailure known ? known.withoutKeyOf(tracker) : failure));
    }

    /** The URI of a path below the base URL of a Kindling tracker. */
    static URI below(TrackerUrl base, String path) {
        return URI.create(base.text().endsWith("/") ? base.text() : base.text() + "/")
                .resolve(path);
    }

    private static Future<AnnounceReply> read(HttpResponse<?> response) {
        byte[] body = TrackerHttp.body(response);
        try {
            if (response.code() == OK) {
                return Future.succeededFuture(AnnounceJson.reply(body));
            }
            return Future.failedFuture(refusal(response.code(), body));
        } catch (MalformedException malformed) {
            return Future.failedFuture(new TrackerFailure(
                    Kind.INVALID_ANSWER.with("not the answer of a tracker: " + malformed.getMessage())));
        }
    }

    private static TrackerFailure refusal(int status, byte[] body) {
        try {
            AnnounceRefusal refusal = AnnounceJson.refusal(body);
            return new TrackerFailure(
                    new TrackerFault(
                            Kind.REFUSED, refusal.reason(), "refused, " + refusal.reason() + ": " + refusal.detail()),
                    refusal.retryAfterMillis());
        } catch (MalformedException malformed) {
            return new TrackerFailure(Kind.INVALID_ANSWER.with("answered with HTTP status " + status
                    + ", which no Kindling tracker uses; the URL of a BitTorrent tracker ends in /announce"));
        }
    }

    @Override
    public void close() {
        udp.close();
        trackerHttp.close();
    }
}
