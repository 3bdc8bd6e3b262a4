package org.kindling.peer.shell.portmap;

import java.io.IOException;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;

/**
 * One protocol for mapping one TCP port at one router. Each method throws a {@link MappingRefusal} if the router says
 * no, and another exception if it does not answer in this protocol.
 */
interface MappingClient {
    Protocol protocol();

    /** Creates or renews the mapping, with the external port of the last one if that is free. */
    MappingGrant map() throws IOException;

    /** Whether the last grant still holds, as far as a request that changes nothing can tell. */
    boolean isIntact() throws IOException;

    /** Removes the mapping if it is still that of this peer. */
    void unmap() throws IOException;
}
