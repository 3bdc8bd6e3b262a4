package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.kindling.cli.support.Printer;

/**
 * Result of a diagnosis.
 *
 * @param lines general information, printed first
 * @param ways all sources of peers
 * @param complaints problems, the most severe first
 * @param figures further members of the JSON output
 */
record DoctorReport(List<String> lines, List<Way> ways, List<Complaint> complaints, ObjectNode figures) {
    DoctorReport {
        lines = List.copyOf(lines);
        ways = List.copyOf(ways);
        complaints = List.copyOf(complaints);
    }

    /**
     * One source of peers.
     *
     * @param standing as in {@code /v1/discovery}: works, waiting, fails, suspect or off
     * @param state what was tried, and the result
     * @param nextTry time of the next attempt; may be empty
     */
    record Way(String kind, String name, String standing, String state, String nextTry) {
        static final String WORKS = "works";
        static final String FAILS = "fails";
        static final String SUSPECT = "suspect";

        boolean works() {
            return standing.equals(WORKS);
        }
    }

    /**
     * A problem.
     *
     * @param remedy what to do about it
     */
    record Complaint(Reason reason, String words, String remedy) {
        /** Whether most other problems follow from it, so that it is printed before everything else. */
        boolean isUrgent() {
            return reason == Reason.VALIDATOR_KEY_MISSING || reason == Reason.NOT_A_MEMBER;
        }

        void print(Printer printer) {
            printer.line("! " + words);
            printer.line("  " + remedy);
        }
    }

    /** The kinds of problems; {@code --json} prints their {@link org.kindling.protocol.Slug}. */
    enum Reason {
        /** The data directory has voted, and its peer was started without that key. */
        VALIDATOR_KEY_MISSING,
        STORAGE_FAILED,
        /** Older transactions and account histories are not found until the index is complete. */
        HISTORY_INCOMPLETE,
        /** Another peer uses the same node key. */
        DUPLICATE_NODE,
        ISOLATED,
        /** It was removed, or its invitation does not admit it. */
        NOT_A_MEMBER,
        NOT_READY,
        /** The newest block is in the future. */
        CHAIN_PAUSED,
        NOT_VOTING,
        OVERLOADED,
        FINALITY_STALLED,
        FINALITY_CONFLICT,
        NOT_ADVERTISED,
        NOT_REACHABLE,
        STALE_TIP,
        /** The statements of a source of peers contradict what this peer sees. */
        SUSPECT_SOURCE,
        NO_NETWORK_CONNECTION,
        /** The capsule names no tracker and no peer. */
        CAPSULE_EMPTY,
        /** Nothing that the capsule names leads into the network. */
        CAPSULE_USELESS
    }
}
