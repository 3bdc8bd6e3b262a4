package org.kindling.peer.core.session;

import java.util.List;
import org.kindling.protocol.Fault;

/** Result of a received Hello. */
public sealed interface HandshakeResult {
    /**
     * The link is established.
     *
     * @param displaced links to close in exchange: an older link to the same peer, or an evicted peer
     */
    record Established(Session session, List<ExpiredLink> displaced) implements HandshakeResult {
        public Established {
            displaced = List.copyOf(displaced);
        }
    }

    /** The link must be closed for this reason, after {@link Sessions#penalise} has scored it. */
    record Refused(Fault fault) implements HandshakeResult {}
}
