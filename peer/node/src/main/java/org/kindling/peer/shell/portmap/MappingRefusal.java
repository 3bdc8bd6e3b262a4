package org.kindling.peer.shell.portmap;

import java.io.IOException;
import org.kindling.protocol.Printable;

/** The router speaks the protocol, but grants no mapping. The message is printable text for people. */
final class MappingRefusal extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int CHARACTERS_MAX = 200;

    MappingRefusal(String reason) {
        super(Printable.of(reason, CHARACTERS_MAX));
    }

    static MappingRefusal noExternalAddress() {
        return new MappingRefusal("it is offline, or behind another router");
    }
}
