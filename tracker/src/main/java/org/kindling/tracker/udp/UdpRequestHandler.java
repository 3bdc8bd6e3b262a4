package org.kindling.tracker.udp;

import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.bittorrent.AddressFamily;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.UdpReplies;
import org.kindling.protocol.bittorrent.UdpReply;
import org.kindling.protocol.bittorrent.UdpRequest;
import org.kindling.protocol.bittorrent.UdpRequests;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.swarm.SwarmRequest;
import org.kindling.tracker.front.TokenBuckets;
import org.kindling.tracker.front.TrackerMetrics;
import org.kindling.tracker.front.TrackerMetrics.Carrier;
import org.kindling.tracker.front.TrackerMetrics.Ignored;

/**
 * Answers one datagram, or ignores it.
 *
 * <p>Without a valid connection id, a reply is never longer than its request. Rationale: this prevents amplification,
 * since the source address may be forged.
 *
 * <p>Malformed datagrams are not answered. Rationale: they do not come from a client, and may be the reply of another
 * tracker to a forged request.
 */
final class UdpRequestHandler {
    /** The reply with this text is shorter than a scrape of one swarm, 36 bytes. */
    private static final String UNKNOWN_CONNECTION = "unknown connection id";

    private static final int ANNOUNCED_BYTES = 20;

    private final Directory directory;
    private final TrackerMetrics metrics;
    private final ConnectionIds ids;
    private final TokenBuckets strangers;
    private final TokenBuckets callers;
    private final int replyBytesMax;

    /** @param secret the secret of the connection ids */
    UdpRequestHandler(Directory directory, TrackerMetrics metrics, UdpLimits limits, Bytes secret) {
        this.directory = directory;
        this.metrics = metrics;
        this.ids = new ConnectionIds(secret, limits.epochMillis());
        this.strangers = new TokenBuckets(limits.strangers());
        this.callers = new TokenBuckets(limits.callers());
        this.replyBytesMax = limits.replyBytesMax();
    }

    Optional<byte[]> answer(byte[] datagram, SeenHost seen, long nowMillis) {
        UdpRequest request;
        try {
            request = UdpRequests.read(datagram);
        } catch (MalformedException malformed) {
            metrics.ignored(Ignored.MALFORMED);
            return Optional.empty();
        }
        return request.fold(new Dispatcher(seen, nowMillis))
                .map(reply -> UdpReplies.encode(reply, seen.ip().isIpv4() ? AddressFamily.IPV4 : AddressFamily.IPV6));
    }

    private final class Dispatcher implements UdpRequest.Cases<Optional<UdpReply>> {
        private final SeenHost seen;
        private final long nowMillis;

        Dispatcher(SeenHost seen, long nowMillis) {
            this.seen = seen;
            this.nowMillis = nowMillis;
        }

        @Override
        public Optional<UdpReply> connect(UdpRequest.Connect connect) {
            return isAdmitted(strangers)
                    ? Optional.of(new UdpReply.Connected(connect.transactionId(), ids.issue(seen, nowMillis)))
                    : Optional.empty();
        }

        @Override
        public Optional<UdpReply> announce(UdpRequest.Announce request) {
            if (!ids.isValid(request.connectionId(), seen, nowMillis)) {
                return unknownConnection(request.transactionId());
            }
            return isAdmitted(callers) ? Optional.of(announceToDirectory(request)) : Optional.empty();
        }

        @Override
        public Optional<UdpReply> scrape(UdpRequest.Scrape request) {
            if (!ids.isValid(request.connectionId(), seen, nowMillis)) {
                return unknownConnection(request.transactionId());
            }
            if (!isAdmitted(callers)) {
                return Optional.empty();
            }
            metrics.scraped(Carrier.UDP);
            return Optional.of(
                    new UdpReply.Scraped(request.transactionId(), directory.scrape(request.scrape(), nowMillis)));
        }

        /**
         * Sends an error, so that a client with an expired id requests a new one at once instead of after a timeout.
         */
        private Optional<UdpReply> unknownConnection(int transactionId) {
            metrics.ignored(Ignored.UNKNOWN_CONNECTION);
            return isAdmitted(strangers)
                    ? Optional.of(new UdpReply.Refused(transactionId, UNKNOWN_CONNECTION))
                    : Optional.empty();
        }

        private boolean isAdmitted(TokenBuckets buckets) {
            boolean isAdmitted = buckets.admits(seen, nowMillis);
            if (!isAdmitted) {
                metrics.ignored(Ignored.TOO_FAST);
            }
            return isAdmitted;
        }

        private UdpReply announceToDirectory(UdpRequest.Announce request) {
            metrics.swarmAnnounced(Carrier.UDP, request.announce().peerId(), nowMillis);
            SwarmRequest.Reach reach = seen.ip().isIpv4() ? SwarmRequest.Reach.IPV4 : SwarmRequest.Reach.IPV6;
            int limit = peersMax(reach);
            SwarmRequest ask = new SwarmRequest(withWantMax(request.announce(), limit), seen, reach, false);
            return directory
                    .announce(ask, nowMillis)
                    .fold(
                            reply -> new UdpReply.Announced(
                                    request.transactionId(),
                                    reply.intervalSeconds(),
                                    reply.counts().complete(),
                                    reply.counts().incomplete(),
                                    reply.peers().size() <= limit
                                            ? reply.peers()
                                            : reply.peers().subList(0, limit)),
                            refused -> {
                                metrics.refused(refused.reason().slug());
                                return new UdpReply.Refused(
                                        request.transactionId(),
                                        refused.reason().text());
                            });
        }
    }

    /** The number of peers that fit into one datagram. */
    private int peersMax(SwarmRequest.Reach reach) {
        AddressFamily family = reach == SwarmRequest.Reach.IPV4 ? AddressFamily.IPV4 : AddressFamily.IPV6;
        return (replyBytesMax - ANNOUNCED_BYTES) / family.peerBytes();
    }

    private static SwarmAnnounce withWantMax(SwarmAnnounce announce, int countMax) {
        return announce.want() <= countMax
                ? announce
                : new SwarmAnnounce(
                        announce.infoHash(),
                        announce.peerId(),
                        announce.port(),
                        announce.progress(),
                        announce.event(),
                        countMax);
    }
}
