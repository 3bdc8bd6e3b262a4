package org.kindling.peer.core.session;

/** Consequence of a fault for the link that caused it. */
public enum Penalty {
    /** None: honest peers do this too, or the score is still low. */
    IGNORE,
    /** The link is closed; the peer may reconnect. */
    CLOSE,
    /** The link is closed and the identity refused for a limited time. */
    CLOSE_AND_DISCOURAGE
}
