package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;

/**
 * A request to a tracker over UDP (BEP 15). A client first requests a connection id, which verifies its address, and
 * then sends its announce or scrape.
 */
public sealed interface UdpRequest {
    /** Chosen by the client and repeated in the reply. */
    int transactionId();

    /** Calls the method of this kind. */
    <R> R fold(Cases<R> cases);

    /** One method per kind of request. */
    interface Cases<R> {
        /** Requests a connection id. */
        R connect(Connect connect);

        /** Announces a peer. */
        R announce(Announce announce);

        /** Requests swarm sizes. */
        R scrape(Scrape scrape);
    }

    /** Requests a connection id. */
    record Connect(int transactionId) implements UdpRequest {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.connect(this);
        }
    }

    /**
     * Announces a peer.
     *
     * @param connectionId from the tracker
     * @param key identifies a peer whose address has changed
     * @param urlData path and query of the tracker's URL (BEP 41), at most {@link #URL_BYTES_MAX}; empty if absent
     */
    record Announce(long connectionId, int transactionId, SwarmAnnounce announce, int key, Bytes urlData)
            implements UdpRequest {
        /** The longest path and query that is read: three options of maximum length. */
        public static final int URL_BYTES_MAX = 3 * 255;

        public Announce {
            Check.argument(urlData.size() <= URL_BYTES_MAX, "a path and query of %s bytes", urlData.size());
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.announce(this);
        }
    }

    /** Requests swarm sizes. */
    record Scrape(long connectionId, int transactionId, SwarmScrape scrape) implements UdpRequest {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.scrape(this);
        }
    }
}
