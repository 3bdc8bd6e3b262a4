package org.kindling.peer.shell.seed;

import java.io.IOException;
import java.net.InetAddress;
import javax.jmdns.JmDNS;

/** Creates responders for multicast DNS. */
final class Responders {
    static {
        // RFC 6762 §10. With the default of jmdns, a phone that missed a change would keep the old address for an hour.
        System.getProperties().putIfAbsent("net.dns.ttl", "120");
    }

    private Responders() {}

    /** Announces {@code label.local} with this address, on the network of the address. Blocks. */
    static JmDNS open(InetAddress address, String label) throws IOException {
        return JmDNS.create(address, label);
    }
}
