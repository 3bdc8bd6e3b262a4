package org.kindling.protocol.bittorrent;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/** A tracker's reply over UDP (BEP 15). */
public sealed interface UdpReply {
    /**
     * The transaction id of the request. The receiver must compare it, because the source of a datagram can be forged.
     */
    int transactionId();

    /** Calls the method of this kind. */
    <R> R fold(Cases<R> cases);

    /** One method per kind of reply. */
    interface Cases<R> {
        /** A connection id. */
        R connected(Connected connected);

        /** Peers of a swarm. */
        R announced(Announced announced);

        /** Swarm sizes. */
        R scraped(Scraped scraped);

        /** An error. */
        R refused(Refused refused);
    }

    /**
     * A connection id.
     *
     * @param connectionId valid for one minute for the client (BEP 15) and for two at the tracker
     */
    record Connected(int transactionId, long connectionId) implements UdpReply {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.connected(this);
        }
    }

    /**
     * The reply to an announce.
     *
     * @param intervalSeconds time until the next announce, at most {@link SwarmReply#INTERVAL_SECONDS_MAX}
     * @param complete seeders, or {@link SwarmCounts#UNSAID}
     * @param incomplete all other peers, or {@link SwarmCounts#UNSAID}
     * @param peers at most {@link SwarmReply#PEERS_MAX}, without peer ids
     */
    record Announced(int transactionId, int intervalSeconds, int complete, int incomplete, List<SwarmPeer> peers)
            implements UdpReply {
        public Announced {
            peers = SwarmPeer.withoutIds(peers);
            Check.argument(
                    intervalSeconds >= 0 && intervalSeconds <= SwarmReply.INTERVAL_SECONDS_MAX,
                    "interval %s s is outside a day",
                    intervalSeconds);
            Check.argument(
                    complete >= SwarmCounts.UNSAID && incomplete >= SwarmCounts.UNSAID,
                    "invalid swarm size %s, %s",
                    complete,
                    incomplete);
            Check.argument(peers.size() <= SwarmReply.PEERS_MAX, "%s peers", peers.size());
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.announced(this);
        }
    }

    /**
     * The reply to a scrape.
     *
     * @param counts in the order of the request, 1 to {@link SwarmScrape#SWARMS_MAX}
     */
    record Scraped(int transactionId, List<SwarmCounts> counts) implements UdpReply {
        public Scraped {
            counts = List.copyOf(counts);
            Check.argument(
                    !counts.isEmpty() && counts.size() <= SwarmScrape.SWARMS_MAX,
                    "%s swarms, not 1..%s",
                    counts.size(),
                    SwarmScrape.SWARMS_MAX);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.scraped(this);
        }
    }

    /**
     * An error.
     *
     * @param reason text for users, at most {@link TrackerRefusal#REASON_CHARACTERS_MAX} {@link Printable} characters
     */
    record Refused(int transactionId, String reason) implements UdpReply {
        public Refused {
            Check.argument(
                    reason.length() <= TrackerRefusal.REASON_CHARACTERS_MAX && Printable.isPrintable(reason),
                    "the reason is not at most %s printable characters",
                    TrackerRefusal.REASON_CHARACTERS_MAX);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.refused(this);
        }
    }
}
