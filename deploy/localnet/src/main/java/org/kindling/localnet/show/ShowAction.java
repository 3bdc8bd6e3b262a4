package org.kindling.localnet.show;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a viewer can do to all networks at once. */
enum ShowAction {
    /** New members ask to join. They know only the address of the server or tracker, if there is one. */
    NEWCOMERS,
    /** Kills the server and the tracker. */
    KILL_SERVERS,
    /** New members join with an invitation from a random member. */
    INVITE,
    /** Kills four of five members. */
    KILL_MEMBERS,
    /** Cuts all links between one half of the members and the other, and between that half and the server. */
    SPLIT,
    /** Splits the networks unless they are split, and pays the same money to one member on each side. */
    DOUBLE_SPEND,
    /**
     * The tracker names only peers that do not exist, and new members come in the usual way of each network: to the
     * server, with an invitation, to the tracker.
     */
    LYING_TRACKER,
    /** Restarts all that was killed, ends the split, and makes the tracker honest. */
    RESTORE,
    /** Starts new networks. */
    RESTART;

    /** Whether it is only for networks that the page has started: it uses their accounts or replaces a part of them. */
    boolean needsOwnNetworks() {
        return this == DOUBLE_SPEND || this == LYING_TRACKER || this == RESTART;
    }

    /** Its name in the path of a request. */
    String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<ShowAction> of(String slug) {
        return Arrays.stream(values())
                .filter(action -> action.slug().equals(slug))
                .findFirst();
    }
}
