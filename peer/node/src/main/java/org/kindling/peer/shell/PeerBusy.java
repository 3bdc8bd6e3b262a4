package org.kindling.peer.shell;

/** The peer is overloaded; the request may be retried later. */
public final class PeerBusy extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PeerBusy(String message) {
        super(message, null, false, false);
    }
}
