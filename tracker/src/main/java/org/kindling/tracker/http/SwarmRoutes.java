package org.kindling.tracker.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.TreeMap;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Printable;
import org.kindling.protocol.bittorrent.HttpAnnounce;
import org.kindling.protocol.bittorrent.HttpQueries;
import org.kindling.protocol.bittorrent.HttpReplies;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerModel;
import org.kindling.protocol.bittorrent.ScrapeReply;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.bittorrent.SwarmScrape;
import org.kindling.protocol.bittorrent.TrackerRefusal;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.swarm.SwarmAnswer;
import org.kindling.tracker.directory.swarm.SwarmRequest;
import org.kindling.tracker.front.TokenBuckets;
import org.kindling.tracker.front.TrackerMetrics.Carrier;

/**
 * {@code GET /announce} and {@code GET /scrape} for BitTorrent clients (BEP 3, 7, 23, 24, 31, 48).
 *
 * <p>Errors too are sent as bencode with status 200. Rationale: many clients ignore the body of other statuses and
 * would show only the number.
 */
final class SwarmRoutes {
    /** The shortest retry interval in BEP 31. */
    private static final int MINUTE = 1;
    /** For a swarm that is not served. Rationale: its operator may add it later. */
    private static final int HOUR = 60;

    private static final SwarmCounts EMPTY = new SwarmCounts(0, 0, 0);

    private final HttpContext httpContext;
    private final TokenBuckets buckets;
    private final HttpReply httpReply;

    SwarmRoutes(HttpContext httpContext) {
        this.httpContext = httpContext;
        this.buckets = new TokenBuckets(httpContext.limits().swarmRate());
        this.httpReply = new HttpReply(httpContext.metrics());
    }

    void announce(HttpServerRequest request) {
        answer(request, this::announced);
    }

    /** The body of the answer to an undecoded query. */
    byte[] announce(String query, SeenHost seen) {
        return body(query, seen, this::announced);
    }

    private byte[] announced(String query, SeenHost seen) throws MalformedException {
        long now = httpContext.now();
        HttpAnnounce parsed = HttpQueries.announce(query);
        httpContext.metrics().swarmAnnounced(Carrier.HTTP, parsed.announce().peerId(), now);
        httpContext.clients().announced(seen, parsed.announce().port(), now);
        boolean isNamingIds = parsed.model() == PeerModel.DICTIONARIES;
        SwarmRequest ask = new SwarmRequest(parsed.announce(), seen, SwarmRequest.Reach.BOTH, isNamingIds);
        return encode(httpContext.directory().announce(ask, now), parsed.model(), seen);
    }

    void scrape(HttpServerRequest request) {
        answer(request, (query, seen) -> {
            SwarmScrape scrape = HttpQueries.scrape(query);
            httpContext.metrics().scraped(Carrier.HTTP);
            return encode(scrape, httpContext.directory().scrape(scrape, httpContext.now()));
        });
    }

    /** Answers an undecoded query with bencode. */
    private interface QueryHandler {
        byte[] to(String query, SeenHost seen) throws MalformedException;
    }

    private void answer(HttpServerRequest request, QueryHandler handler) {
        String query = request.query();
        byte[] body = body(query == null ? "" : query, httpContext.clients().seen(request), handler);
        httpReply.send(request, HttpReplies.MEDIA_TYPE, Buffer.buffer(body));
    }

    private byte[] body(String query, SeenHost seen, QueryHandler handler) {
        if (!buckets.admits(seen, httpContext.now())) {
            return refusal(HttpError.TOO_FAST.slug(), new TrackerRefusal(HttpError.TOO_FAST.text(), MINUTE));
        }
        try {
            return handler.to(query, seen);
        } catch (MalformedException malformed) {
            String reason = Printable.of(String.valueOf(malformed.getMessage()), TrackerRefusal.REASON_CHARACTERS_MAX);
            return refusal(HttpError.MALFORMED.slug(), new TrackerRefusal(reason));
        }
    }

    private byte[] encode(SwarmAnswer answer, PeerModel model, SeenHost seen) {
        return answer.fold(
                reply -> {
                    SwarmReply.Notes notes = new SwarmReply.Notes(
                            seen.ip().bytes(), SwarmReply.Notes.NONE.trackerId(), SwarmReply.Notes.NONE.warning());
                    SwarmReply swarm = new SwarmReply(
                            reply.intervalSeconds(), reply.minIntervalSeconds(), reply.counts(), reply.peers(), notes);
                    return HttpReplies.encode(swarm, model);
                },
                refused -> {
                    AnnounceRejection reason = refused.reason();
                    int minutes = reason == AnnounceRejection.SWARM_NOT_SERVED ? HOUR : TrackerRefusal.UNSAID;
                    return refusal(reason.slug(), new TrackerRefusal(reason.text(), minutes));
                });
    }

    /** Empty swarms are omitted (BEP 48). */
    private static byte[] encode(SwarmScrape scrape, List<SwarmCounts> counts) {
        TreeMap<InfoHash, SwarmCounts> known = new TreeMap<>();
        for (int i = 0; i < counts.size(); i++) {
            if (!counts.get(i).equals(EMPTY)) {
                known.put(scrape.infoHashes().get(i), counts.get(i));
            }
        }
        return HttpReplies.encode(new ScrapeReply(known, 0));
    }

    private byte[] refusal(String slug, TrackerRefusal refusal) {
        httpContext.metrics().refused(slug);
        return HttpReplies.encode(refusal);
    }
}
