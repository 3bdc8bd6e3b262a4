package org.kindling.peer.boundary.nat;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/**
 * Whether and how other peers can link to this one.
 *
 * @param port the port for links from other machines; 0 if there is none
 * @param isPunching whether this peer punches holes
 * @param observed where others see this peer, for each address family; the port is the one to dial
 * @param mapping the latest answer of the router; empty if it was not asked
 * @param introducers the trackers that pass offers to this peer now
 * @param unlinked peers behind NAT to which the latest punch has failed and no link exists
 * @param withoutUpgrade the trackers that this peer needs as introducers, and whose proxy drops WebSockets
 * @param isAmbiguous whether only hosts that this peer may have contacted have dialled it, which some routers permit
 *     without an open port
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record Reachability(
        Kind kind,
        int port,
        boolean isPunching,
        List<Endpoint> observed,
        Ports ports,
        Optional<PortMapping> mapping,
        List<String> introducers,
        List<Unlinked> unlinked,
        List<String> withoutUpgrade,
        boolean isAmbiguous) {
    /** Nothing is known. */
    public static final Reachability UNKNOWN =
            new Reachability(Kind.UNKNOWN, 0, false, List.of(), Ports.UNKNOWN, Optional.empty(), List.of(), List.of());

    /** The best way in that is confirmed. */
    public enum Kind {
        /** There is no evidence yet. */
        UNKNOWN,
        /** All peers and trackers that it has met are on this machine or in a private address range. */
        LOCAL,
        /** Others have connected from the internet: the address is public, or the port is forwarded by hand. */
        PUBLIC,
        /** The router has mapped the port, and a call back has confirmed it. */
        MAPPED,
        /** Others cannot dial it, but hole punching has worked. */
        PUNCHED,
        /** It is seen from the internet, but has linked only by dialling others, if at all. */
        OUTBOUND_ONLY;

        /** Whether a peer in the internet can simply dial it. */
        public boolean isDialable() {
            return this == PUBLIC || this == MAPPED;
        }
    }

    /** What the router does with the source port of IPv4 connections (RFC 4787 §4.1). */
    public enum Ports {
        UNKNOWN,
        /** The port stays the same. */
        KEPT,
        /** Another port is used; the same for all destinations, as far as is known. */
        CHANGED,
        /** Each destination sees another port, which defeats hole punching. */
        RANDOM
    }

    /**
     * A peer to which hole punching has failed.
     *
     * @param endpoint from its latest offer; empty if it has sent none
     * @param tries consecutive failures
     */
    public record Unlinked(NodeId node, Optional<Endpoint> endpoint, Cause cause, int tries) {}

    /** Why a punch has failed. */
    public enum Cause {
        /** The offer got no answer: the peer is off, or does not punch. */
        NO_ANSWER,
        /** Both dialled, but a router let nothing through. */
        BLOCKED,
        /** Both are behind one router, and have not found each other in the local network. */
        SAME_ROUTER
    }

    public Reachability {
        observed = List.copyOf(observed);
        introducers = List.copyOf(introducers);
        unlinked = List.copyOf(unlinked);
        withoutUpgrade = List.copyOf(withoutUpgrade);
    }

    /** With clear evidence. */
    public Reachability(
            Kind kind,
            int port,
            boolean isPunching,
            List<Endpoint> observed,
            Ports ports,
            Optional<PortMapping> mapping,
            List<String> introducers,
            List<Unlinked> unlinked,
            List<String> withoutUpgrade) {
        this(kind, port, isPunching, observed, ports, mapping, introducers, unlinked, withoutUpgrade, false);
    }

    /** With no tracker whose proxy drops WebSockets. */
    public Reachability(
            Kind kind,
            int port,
            boolean isPunching,
            List<Endpoint> observed,
            Ports ports,
            Optional<PortMapping> mapping,
            List<String> introducers,
            List<Unlinked> unlinked) {
        this(kind, port, isPunching, observed, ports, mapping, introducers, unlinked, List.of());
    }
}
