package org.kindling.peer.boundary;

/** Why a seed, or this peer as a stand-in tracker, is in its present state. */
public enum SourceReason {
    // a seed without an answer
    NO_ANSWER,
    /** It would bypass the proxy. */
    BYPASSES_PROXY,
    SWITCHED_OFF,
    /** This machine has no network interface with multicast, or refuses to use it. */
    NO_MULTICAST,
    /** This peer does not listen, so neighbours could not connect to it. */
    NOT_LISTENING,
    UNKNOWN_NAME,
    NO_RECORDS,
    /** The DNS server answered with an error. */
    DNS_ERROR,

    // a stand-in tracker that does not serve; also SWITCHED_OFF
    UNDECIDED,
    /** This peer is not reachable from outside. */
    NOT_REACHABLE,
    NO_TRACKER_CONFIGURED,
    TRACKERS_ANSWER,
    /** The first inbound connection was too recent. */
    TOO_NEW,
    NOT_DRAWN,

    // a stand-in tracker that serves
    CONFIGURED,
    TRACKERS_SILENT,
    /** A tracker answers again, but not for long enough. */
    TRACKERS_JUST_BACK
}
