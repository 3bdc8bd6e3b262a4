package org.kindling.peer.boundary;

/** Which end dialled the link. */
public enum Direction {
    INBOUND,
    OUTBOUND
}
