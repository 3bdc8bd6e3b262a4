package org.kindling.peer.shell.tracker;

import java.net.InetAddress;
import org.kindling.peer.shell.net.NameResolver;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmProgress;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/** Peers of one network as BitTorrent trackers see them. */
final class SwarmPeers {
    /** Its prefix has bytes of every kind: control characters, above 127, and those reserved in URLs. */
    private static final NetworkId NETWORK = new NetworkId(Hash.sha256(new byte[] {1}));

    private SwarmPeers() {}

    /** For clients that find these addresses for every name. */
    static WayOut named(String... addresses) {
        return WayOut.DIRECT.with(new NameResolver(name -> {
            InetAddress[] found = new InetAddress[addresses.length];
            for (int i = 0; i < found.length; i++) {
                found[i] = InetAddress.getByName(addresses[i]);
            }
            return found;
        }));
    }

    static SwarmAnnounce announce(int number, int port) {
        KeyPair key = KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes());
        return new SwarmAnnounce(
                InfoHash.of(NETWORK),
                PeerId.of(NETWORK, NodeId.of(key.publicKey())),
                port,
                SwarmProgress.NEVER_DONE,
                SwarmEvent.STARTED,
                50);
    }
}
