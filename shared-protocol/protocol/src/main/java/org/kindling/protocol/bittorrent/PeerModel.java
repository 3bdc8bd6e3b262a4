package org.kindling.protocol.bittorrent;

/** The requested format of the peers in an HTTP reply ({@code compact} and {@code no_peer_id}; BEP 3, BEP 23). */
public enum PeerModel {
    /** The tracker's choice, by default compact (BEP 23). */
    ANY,
    /** Strings of 6 bytes (BEP 23) or 18 bytes (BEP 7) per peer. */
    COMPACT,
    /** Dictionaries with address, port and peer id (BEP 3). */
    DICTIONARIES,
    /** Dictionaries without peer ids. */
    DICTIONARIES_WITHOUT_IDS;

    /** Whether peers are dictionaries. */
    public boolean isDictionaries() {
        return this == DICTIONARIES || this == DICTIONARIES_WITHOUT_IDS;
    }
}
