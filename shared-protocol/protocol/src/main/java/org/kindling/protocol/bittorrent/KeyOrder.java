package org.kindling.protocol.bittorrent;

/** The accepted order of dictionary keys. */
public enum KeyOrder {
    /** Sorted as raw bytes, as BEP 3 requires. */
    SORTED,
    /**
     * Any order; for replies of trackers only. Of duplicate keys the first counts, bytes after the value are ignored,
     * and numbers and lengths may have leading zeros.
     *
     * <p>Rationale: opentracker replies to a scrape in the order of the request, others append a line end or more keys,
     * and BitTorrent clients accept all of it. A reply is neither hashed nor signed, so refusing it would only make the
     * tracker unusable.
     */
    ANY
}
