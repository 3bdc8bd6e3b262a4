package org.kindling.peer.lab.nat;

import java.util.List;
import org.kindling.protocol.identity.Endpoint;

/**
 * One end of a connection, and its state in the routers in front of that end.
 *
 * @param local the endpoint at the host
 * @param routers the innermost first; none for a public host and within a LAN
 */
public record Passage(Endpoint local, List<Router.Tracked> routers) {
    public Passage {
        routers = List.copyOf(routers);
    }

    /** Without a router. */
    public static Passage direct(Endpoint local) {
        return new Passage(local, List.of());
    }

    /** Where the other end sees this one. */
    public Endpoint seen() {
        return routers.isEmpty() ? local : routers.getLast().outer();
    }

    /** Whether every router still knows the connection. */
    public boolean isOpen() {
        for (Router.Tracked router : routers) {
            if (!router.isKnown()) {
                return false;
            }
        }
        return true;
    }

    /** A packet of the established connection travels in either direction. @return whether it gets through */
    public boolean pass() {
        boolean isOpen = isOpen();
        if (isOpen) {
            routers.forEach(router -> router.renew(true));
        }
        return isOpen;
    }

    /** The connection has ended; the routers keep it for a short time. */
    public void close() {
        routers.forEach(router -> router.renew(false));
    }

    /** A SYN was answered with RST. */
    public void reset() {
        routers.forEach(Router.Tracked::forget);
    }
}
