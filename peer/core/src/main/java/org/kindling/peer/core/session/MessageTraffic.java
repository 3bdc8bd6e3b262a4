package org.kindling.peer.core.session;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;
import org.kindling.protocol.message.SnapshotStep;

/**
 * How a message counts towards the limits of a link.
 *
 * @param weight number of messages it counts for: one per requested item
 * @param response the kind of response that it can be
 * @param expected responses that the remote end may send to it
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record MessageTraffic(TrafficClass trafficClass, int weight, Optional<ResponseKind> response, List<Expected> expected) {
    /** Kinds of responses to requests of this peer. */
    enum ResponseKind {
        PONG,
        PEERS,
        SPEC,
        TRANSACTIONS,
        BLOCK_TRANSACTIONS,
        HEADERS,
        BLOCK,
        SNAPSHOT,
        NOT_FOUND;

        /** How long after the request a response is expected. */
        long timeoutMillis(Limits limits) {
            return switch (this) {
                case PONG -> limits.links().deadMillis();
                case SPEC -> limits.links().handshakeMillis();
                case PEERS -> limits.discovery().exchangeMillis();
                case TRANSACTIONS -> limits.gossip().wantTimeoutMillis();
                case BLOCK_TRANSACTIONS -> limits.gossip().compactTimeoutMillis();
                case HEADERS -> limits.sync().headersTimeoutMillis();
                case BLOCK, SNAPSHOT, NOT_FOUND -> limits.sync().blockTimeoutMillisMax();
            };
        }

        /** Whether its bytes are free too: the rate of blocks and headers follows from our requests. */
        boolean isFreeOfBytes() {
            return this != TRANSACTIONS;
        }
    }

    /** The allowance that a received message counts towards. */
    enum TrafficClass {
        /** Allowed before the handshake is complete; counts like {@link #GENERAL}. */
        HANDSHAKE,
        /** A request of a syncing peer, with an allowance of its own. */
        SYNC_REQUEST,
        /** A step of the exchange of files, with an allowance of its own; the exchange refuses unrequested bytes. */
        FILES,
        /** All other messages; expected responses are free. */
        GENERAL
    }

    /** A number of permitted responses of one kind. */
    record Expected(ResponseKind kind, int messages) {}

    private static final Expected NOT_FOUND = new Expected(ResponseKind.NOT_FOUND, 1);
    private static final MessageTraffic HANDSHAKE = simple(TrafficClass.HANDSHAKE);
    private static final MessageTraffic GENERAL = simple(TrafficClass.GENERAL);
    private static final MessageTraffic FILES = simple(TrafficClass.FILES);
    private static final MessageTraffic GET_SPEC = request(TrafficClass.HANDSHAKE, ResponseKind.SPEC);
    private static final MessageTraffic PING = request(TrafficClass.GENERAL, ResponseKind.PONG);
    private static final MessageTraffic GET_PEERS = request(TrafficClass.GENERAL, ResponseKind.PEERS);
    private static final MessageTraffic GET_HEADERS = request(TrafficClass.SYNC_REQUEST, ResponseKind.HEADERS);

    static MessageTraffic of(Message message) {
        return switch (MessageKind.of(message)) {
            case HELLO, KNOCK, GOODBYE -> HANDSHAKE;
            case FILES -> FILES;
            case GET_SPEC -> GET_SPEC;
            case PING -> PING;
            case GET_PEERS -> GET_PEERS;
            case GET_HEADERS -> GET_HEADERS;
            case I_WANT ->
                itemRequest(
                        TrafficClass.GENERAL, ((Message.IWant) message).ids().size(), ResponseKind.TRANSACTIONS);
            case GET_BLOCKS ->
                itemRequest(
                        TrafficClass.SYNC_REQUEST,
                        ((Message.GetBlocks) message).ids().size(),
                        ResponseKind.BLOCK);
            case GET_BLOCK_TRANSACTIONS -> itemRequest(TrafficClass.SYNC_REQUEST, 1, ResponseKind.BLOCK_TRANSACTIONS);
            case SHORT_GOSSIP ->
                new MessageTraffic(
                        TrafficClass.GENERAL,
                        1 + ((Message.ShortGossip) message).want().size(),
                        Optional.empty(),
                        List.of());
            case SNAPSHOT -> snapshot(((Message.Snapshot) message).step());
            case PONG -> response(ResponseKind.PONG);
            case PEERS -> response(ResponseKind.PEERS);
            case SPEC -> response(ResponseKind.SPEC);
            case TRANSACTIONS -> response(ResponseKind.TRANSACTIONS);
            case BLOCK_TRANSACTIONS -> response(ResponseKind.BLOCK_TRANSACTIONS);
            case HEADERS -> response(ResponseKind.HEADERS);
            case FULL_BLOCK -> response(ResponseKind.BLOCK);
            case NOT_FOUND -> response(ResponseKind.NOT_FOUND);
            case RECEIPT,
                    I_HAVE,
                    I_DONT_WANT,
                    GRAFT,
                    PRUNE,
                    COMPACT_BLOCK,
                    VOTES,
                    FINAL,
                    CARRIES,
                    WALLET_URL,
                    DISTANCES,
                    NEIGHBOURS,
                    INTRODUCE,
                    PROPOSAL,
                    UNKNOWN -> GENERAL;
        };
    }

    private static MessageTraffic snapshot(SnapshotStep step) {
        return step instanceof SnapshotStep.GetOffer || step instanceof SnapshotStep.GetChunk
                ? itemRequest(TrafficClass.SYNC_REQUEST, 1, ResponseKind.SNAPSHOT)
                : response(ResponseKind.SNAPSHOT);
    }

    private static MessageTraffic simple(TrafficClass trafficClass) {
        return new MessageTraffic(trafficClass, 1, Optional.empty(), List.of());
    }

    private static MessageTraffic response(ResponseKind kind) {
        return new MessageTraffic(TrafficClass.GENERAL, 1, Optional.of(kind), List.of());
    }

    private static MessageTraffic request(TrafficClass trafficClass, ResponseKind expected) {
        return new MessageTraffic(trafficClass, 1, Optional.empty(), List.of(new Expected(expected, 1)));
    }

    private static MessageTraffic itemRequest(TrafficClass trafficClass, int items, ResponseKind expected) {
        return new MessageTraffic(
                trafficClass, Math.max(1, items), Optional.empty(), List.of(new Expected(expected, items), NOT_FOUND));
    }
}
