package org.kindling.peer.boundary;

/** Whether a peer answers announces like a tracker; set by the operator. */
public enum TrackerService {
    /** Never. */
    OFF,
    /** While all trackers are silent, if the draw selects this peer. */
    STANDBY,
    /** Always. */
    ACTIVE
}
