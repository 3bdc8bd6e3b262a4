package org.kindling.peer.shell.portmap;

import java.time.Duration;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/** A mapping as the router has granted it. */
record MappingGrant(Endpoint external, Duration lifetime) {
    /** Checks what the router has said. */
    static MappingGrant of(IpAddress address, int port, Duration lifetime) throws MappingRefusal {
        if (address.isUnspecified() || address.isLoopback()) {
            throw MappingRefusal.noExternalAddress();
        }
        if (port == 0 || lifetime.isZero()) {
            throw new MappingRefusal("it granted an empty mapping");
        }
        return new MappingGrant(new Endpoint(address.text(), port), lifetime);
    }
}
