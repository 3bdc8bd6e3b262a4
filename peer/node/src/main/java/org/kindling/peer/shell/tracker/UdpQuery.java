package org.kindling.peer.shell.tracker;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.shell.net.ConnectionFailureText;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.bittorrent.UdpReplies;
import org.kindling.protocol.bittorrent.UdpReply;
import org.kindling.protocol.bittorrent.UdpRequest;
import org.kindling.protocol.bittorrent.UdpRequests;
import org.kindling.protocol.identity.Endpoint;

/**
 * One announce to one address of a tracker over UDP (BEP 15): gets a connection id first, unless one is cached, then
 * announces.
 *
 * <p>Requests are repeated after 15 · 2<sup>n</sup> seconds as in BEP 15, but n ends at 1, where BEP 15 goes on to 8
 * and an hour. Rationale: after that the peer considers the tracker unavailable, and retries at its own pace.
 */
final class UdpQuery {
    private static final int HEADER_BYTES = 8;
    private static final int ANNOUNCED = 1;
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Timeouts timeouts;
    private final UdpPort port;
    private final Endpoint tracker;
    private final Content content;
    private final Runnable answered;
    private final Promise<SwarmReply> answer = Promise.promise();
    private int transactionId;
    private long retransmission = NO_TIMER;
    private int transmissions;
    private boolean isConnecting;
    private boolean hasConnected;

    /**
     * Time limits for an answer.
     *
     * @param firstMillis until the first repetition; doubles with each one
     * @param wholeMillis until the query fails
     */
    record Timeouts(long firstMillis, long wholeMillis) {
        static Timeouts standard() {
            return new Timeouts(15_000, 45_000);
        }
    }

    /**
     * The announce, identical for all addresses of a tracker.
     *
     * @param key by which the tracker recognises this client
     * @param pathAndQuery of its URL (BEP 41)
     */
    record Content(SwarmAnnounce announce, int key, String pathAndQuery) {
        UdpRequest.Announce request(long connectionId, int transactionId) {
            byte[] url = pathAndQuery.getBytes(StandardCharsets.US_ASCII);
            Bytes urlData = Bytes.wrap(url).slice(0, Math.min(url.length, UdpRequest.Announce.URL_BYTES_MAX));
            return new UdpRequest.Announce(connectionId, transactionId, announce, key, urlData);
        }
    }

    /** @param answered runs when the tracker sends anything */
    UdpQuery(Vertx vertx, Timeouts timeouts, UdpPort port, Endpoint tracker, Content content, Runnable answered) {
        this.vertx = vertx;
        this.timeouts = timeouts;
        this.port = port;
        this.tracker = tracker;
        this.content = content;
        this.answered = answered;
    }

    Endpoint tracker() {
        return tracker;
    }

    Future<SwarmReply> ask() {
        Optional<Integer> opened = port.open(this);
        if (opened.isEmpty()) {
            return Future.failedFuture(
                    new TrackerFailure(Kind.NO_ANSWER.with("too many trackers are being asked at once")));
        }
        transactionId = opened.get();
        long deadline = vertx.setTimer(timeouts.wholeMillis(), late -> fail(Kind.NO_ANSWER.with("no answer in time")));
        answer.future().onComplete(over -> {
            vertx.cancelTimer(deadline);
            vertx.cancelTimer(retransmission);
            port.close(transactionId);
        });
        transmit();
        return answer.future();
    }

    private void transmit() {
        Optional<Long> connectionId = port.connection(tracker);
        isConnecting = connectionId.isEmpty();
        UdpRequest request = connectionId
                .<UdpRequest>map(id -> content.request(id, transactionId))
                .orElseGet(() -> new UdpRequest.Connect(transactionId));
        vertx.cancelTimer(retransmission);
        retransmission = vertx.setTimer(timeouts.firstMillis() << transmissions, late -> transmitAgain());
        port.send(UdpRequests.encode(request), tracker)
                .onFailure(failure -> fail(Kind.NO_ANSWER.with(ConnectionFailureText.of(failure))));
    }

    /** Gets a new connection id: a restarted tracker may ignore an old one without an error. */
    private void transmitAgain() {
        transmissions++;
        port.forget(tracker);
        transmit();
    }

    private void fail(TrackerFault fault) {
        answer.tryFail(new TrackerFailure(fault));
    }

    /** Handles a datagram with the transaction id of this query. */
    void receive(byte[] datagram) {
        answered.run();
        if (datagram.length == HEADER_BYTES && ByteBuffer.wrap(datagram).getInt() == ANNOUNCED) {
            fail(Kind.REFUSED.with(
                    "refused: the answer is empty, as opentracker answers for networks that it does not serve"));
            return;
        }
        try {
            UdpReplies.read(datagram, port.family()).fold(new ReplyHandler());
        } catch (MalformedException malformed) {
            fail(Kind.INVALID_ANSWER.with("not the answer of a BitTorrent tracker: " + malformed.getMessage()));
        }
    }

    private final class ReplyHandler implements UdpReply.Cases<UdpQuery> {
        @Override
        public UdpQuery connected(UdpReply.Connected connected) {
            if (isConnecting) {
                hasConnected = true;
                transmissions = 0;
                port.connected(tracker, connected.connectionId());
                transmit();
            }
            return UdpQuery.this;
        }

        @Override
        public UdpQuery announced(UdpReply.Announced announced) {
            answer.tryComplete(new SwarmReply(
                    announced.intervalSeconds(),
                    0,
                    new SwarmCounts(announced.complete(), announced.incomplete(), SwarmCounts.UNSAID),
                    announced.peers(),
                    SwarmReply.Notes.NONE));
            return UdpQuery.this;
        }

        /** Never requested, so ignored. */
        @Override
        public UdpQuery scraped(UdpReply.Scraped scraped) {
            return UdpQuery.this;
        }

        /** The tracker may have refused a connection id that has expired, so a new one is requested once. */
        @Override
        public UdpQuery refused(UdpReply.Refused refused) {
            if (isConnecting || hasConnected) {
                fail(Kind.REFUSED.with("refused: " + refused.reason()));
            } else {
                hasConnected = true;
                port.forget(tracker);
                transmit();
            }
            return UdpQuery.this;
        }
    }
}
