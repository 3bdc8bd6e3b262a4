package org.kindling.peer.boundary;

import java.util.Locale;

/**
 * Why a tracker is of no use: it gave no usable answer, or its statements are false.
 *
 * @param refusal the code with which it refused, such as {@code network-not-served}; empty if it named none
 * @param text for people
 */
public record TrackerFault(Kind kind, String refusal, String text) {
    /** The kinds, each with its text. */
    public enum Kind {
        INVALID_URL("%s"),
        /** There was no connection, or no answer in time. */
        NO_ANSWER("%s"),
        REFUSED("%s"),
        /** Not the answer of a tracker, or not to this announce. */
        INVALID_ANSWER("%s"),
        NOT_LISTED("it answers but does not list this peer"),
        KEY_CHANGED("it signs with another key than before"),
        CLOCK_BACKWARDS("its clock runs backwards"),

        // false statements
        HIDES_PEER("it hides peer %s, which it lists"),
        OMITS_PEER("it omits peer %s, which it claims to name"),
        NEVER_NAMES_PEERS("it never names linked peers in %s networks, although it lists them and has room"),
        MEMBERS_DIFFER("it shows different members to different peers"),
        TOTAL_TOO_LOW("it claims to list %s other peers, but more of them have its receipts"),
        TWO_RUNS("two runs of it sign at the same time: is its key in use in two places?"),
        FORGED_RECORDS("it hands out forged records"),
        PEERS_SILENT("of %s peers it claims to have reached %s %s answer"),
        LIST_STALE("of %s peers it names it claims to have heard of %s within an announce interval");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** A fault of this kind; the values complete its text. */
        public TrackerFault with(Object... values) {
            return new TrackerFault(this, "", String.format(Locale.ROOT, text, values));
        }
    }
}
