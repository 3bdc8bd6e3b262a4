package org.kindling.peer.core.discovery.dial;

import java.util.Optional;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/**
 * Excludes banned and discouraged peers from dialling.
 *
 * <p>Bans hold for all contacts, manual ones included; discouragement only for ordinary contacts. Rationale: a ban is
 * the operator's latest decision; discouragement is the peer's own judgement and may be wrong.
 */
public record DialFilter(Sessions sessions, long nowMillis) {
    /** The next endpoint to dial: the first one, in dial order, that is not banned. */
    Optional<Endpoint> endpointFor(Contact contact) {
        for (Endpoint endpoint : contact.dialOrder()) {
            if (!sessions.bans().isBanned(contact.node(), endpoint.host(), nowMillis)) {
                return Optional.of(endpoint);
            }
        }
        return Optional.empty();
    }

    /** Whether this contact must not be dialled: all its endpoints are banned, or it is discouraged and not manual. */
    public boolean covers(Contact contact) {
        return endpointFor(contact).isEmpty()
                || (!contact.isManual()
                        && contact.node().filter(this::isDiscouraged).isPresent());
    }

    /** Whether this node must not be dialled at this endpoint, which another peer reported. */
    public boolean covers(Door door) {
        return isDiscouraged(door.node())
                || sessions.bans()
                        .isBanned(Optional.of(door.node()), door.endpoint().host(), nowMillis);
    }

    private boolean isDiscouraged(NodeId node) {
        return sessions.isDiscouraged(node, nowMillis);
    }
}
