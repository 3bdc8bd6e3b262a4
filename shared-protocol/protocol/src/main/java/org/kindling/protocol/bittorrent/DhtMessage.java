package org.kindling.protocol.bittorrent;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;

/** A datagram of the distributed hash table (BEP 5); encoded by {@link DhtCodec}. */
public sealed interface DhtMessage {
    /** Chosen by the node that asks, and repeated in the answer. */
    Bytes transaction();

    /** What a query asks for. */
    enum Method {
        PING("ping"),
        /** The nodes closest to a key. */
        FIND_NODE("find_node"),
        /** Peers of a swarm, the nodes closest to its info-hash, and a token for {@link #ANNOUNCE_PEER}. */
        GET_PEERS("get_peers"),
        /** Adds the sender to a swarm. */
        ANNOUNCE_PEER("announce_peer"),
        /** A method of another protocol version. */
        UNKNOWN("");

        private final String word;

        Method(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    /**
     * @param sender id of the node that asks
     * @param isReadOnly whether the sender answers no queries and must not be added to routing tables (BEP 43)
     * @param target the key or info-hash; the sender's id if the method has none
     * @param port the sender's TCP port for {@link Method#ANNOUNCE_PEER}; 0 if it is the same as the port of its
     *     datagrams
     * @param token for {@link Method#ANNOUNCE_PEER}, from the answer to {@link Method#GET_PEERS}
     */
    record Query(
            Bytes transaction, DhtKey sender, boolean isReadOnly, Method method, DhtKey target, int port, Bytes token)
            implements DhtMessage {}

    /**
     * @param nodes close to the target
     * @param peers of the swarm, unverified
     * @param token allows the node that asked to announce itself; empty if there is none
     */
    record Reply(Bytes transaction, DhtKey sender, List<DhtContact> nodes, List<Endpoint> peers, Bytes token)
            implements DhtMessage {
        public Reply {
            nodes = List.copyOf(nodes);
            peers = List.copyOf(peers);
        }
    }

    /** An error instead of an answer. */
    record Refusal(Bytes transaction, long code, String text) implements DhtMessage {
        /** Malformed query or invalid token. */
        public static final int PROTOCOL_ERROR = 203;

        public static final int UNKNOWN_METHOD = 204;
    }
}
