package org.kindling.peer.lab.compare;

import java.util.Locale;

/** How the members of a simulated network reach the ledger and find each other. */
public enum Design {
    CLIENT_SERVER(
            "Client-server",
            "One server has the only ledger. Members run no peer and send it their payments. It makes"
                    + " blocks as often as the peers do, so it is no faster here."),
    TRACKER_ONLY(
            "Tracker only",
            "Each member runs a peer with the whole ledger, which dials only peers that the tracker has named in its"
                    + " latest answer."),
    PURE(
            "Pure P2P",
            "Each member runs a peer with the whole ledger. Peers remember and exchange addresses; a new member needs"
                    + " an invitation."),
    STRUCTURED(
            "Structured P2P",
            "As pure P2P, and peers also find each other in a distributed hash table (Kademlia, BEP 5), which they"
                    + " enter through one public node. That node stops with the servers."),
    HYBRID("Hybrid", "As pure P2P, and a tracker also introduces new members. This is how Kindling works.");

    private final String title;
    private final String definition;

    Design(String title, String definition) {
        this.title = title;
        this.definition = definition;
    }

    /** For readers of a report. */
    public String definition() {
        return definition;
    }

    public String title() {
        return title;
    }

    /** Its name in commands and files. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Its name in the options of {@code show} and {@code demo}, and on the page of a live network. */
    public String shortName() {
        return this == CLIENT_SERVER ? "server" : slug();
    }

    public boolean hasTracker() {
        return this == TRACKER_ONLY || this == HYBRID;
    }
}
