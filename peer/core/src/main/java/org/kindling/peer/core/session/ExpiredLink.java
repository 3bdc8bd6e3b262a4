package org.kindling.peer.core.session;

import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.Fault;

/** A link to close with a Goodbye for this reason. */
public record ExpiredLink(LinkId link, Fault reason) {
    @Override
    public String toString() {
        return link + " " + reason;
    }
}
