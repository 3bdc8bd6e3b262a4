package org.kindling.peer.boundary;

import java.util.Optional;
import org.kindling.protocol.Fault;

/**
 * Why a link ended, or was never established.
 *
 * @param fault why one of the two peers refused or closed the link; empty if the connection failed or was lost
 * @param connection why the connection failed or was lost, as text; empty if there is a fault
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record LinkEnd(Kind kind, Optional<Fault> fault, String connection) {
    /** Who or what ended the link. */
    public enum Kind {
        /** This peer, before the handshake. */
        REFUSED_HERE,
        /** This peer. */
        CLOSED_HERE,
        /** The remote peer, with a Goodbye. */
        CLOSED_BY_REMOTE,
        /** The connection, once established, ended without a Goodbye. */
        CONNECTION_LOST,
        /** There was no connection. */
        NOT_CONNECTED
    }

    /** One of the two peers refused or closed the link. */
    public static LinkEnd of(Kind kind, Fault fault) {
        return new LinkEnd(kind, Optional.of(fault), "");
    }

    /** The connection failed or was lost. */
    public static LinkEnd of(Kind kind, String connection) {
        return new LinkEnd(kind, Optional.empty(), connection);
    }

    /** The reason for people. */
    public String text() {
        String reason = fault.map(Fault::text).orElse(connection);
        return switch (kind) {
            case REFUSED_HERE -> "refused by this peer: " + reason;
            case CLOSED_BY_REMOTE -> "they said: " + reason;
            case CLOSED_HERE, CONNECTION_LOST, NOT_CONNECTED -> reason;
        };
    }

    /** What an operator can do about it, as text; empty if nothing. */
    public String remedy() {
        return switch (kind) {
            case REFUSED_HERE, CLOSED_HERE, CLOSED_BY_REMOTE ->
                fault.map(Fault::remedy).orElse("");
            case CONNECTION_LOST -> "the remote peer closed the link; it is dialled again automatically";
            case NOT_CONNECTED -> "check that it runs and is reachable from here; it is dialled again automatically";
        };
    }
}
