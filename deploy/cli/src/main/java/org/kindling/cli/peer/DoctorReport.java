package org.kindling.cli.peer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Answer;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.DiscoveryAnswer.Status;
import org.kindling.api.link.ReachabilityAnswer;
import org.kindling.api.status.RepairLog;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.identity.NetworkId;

/**
 * Result of a diagnosis.
 *
 * @param lines general information, printed first
 * @param ways all sources of peers
 * @param complaints problems, the most severe first
 * @param figures further fields of the JSON output
 */
record DoctorReport(List<String> lines, List<Way> ways, List<Complaint> complaints, Figures figures) {
    DoctorReport {
        lines = List.copyOf(lines);
        ways = List.copyOf(ways);
        complaints = List.copyOf(complaints);
    }

    /**
     * One source of peers.
     *
     * @param state what was tried, and the result
     * @param nextTry time of the next attempt
     */
    record Way(String kind, String name, Status standing, String state, boolean works, Optional<Instant> nextTry) {
        Way(String kind, String name, Status standing, String state, Optional<Instant> nextTry) {
            this(kind, name, standing, state, standing == Status.WORKS, nextTry);
        }
    }

    /** What only one kind of diagnosis reports. */
    sealed interface Figures {
        /** @param unchecked what a peer of an earlier release does not report; absent if there is nothing */
        record OfPeer(
                int links,
                Answer<DiscoveryAnswer.Independence> independence,
                Optional<Answer<RepairLog>> repairs,
                Optional<List<String>> unchecked,
                Optional<Answer<ReachabilityAnswer>> reachability,
                Optional<WalletsAnswer.Listener> wallets)
                implements Figures {}

        record OfCapsule(NetworkId network) implements Figures {}
    }

    /**
     * A problem.
     *
     * @param remedy what to do about it
     */
    record Complaint(Reason reason, String words, String remedy) {
        /** Whether most other problems follow from it, so that it is printed before everything else. */
        boolean isUrgent() {
            return reason == Reason.VALIDATOR_KEY_MISSING
                    || reason == Reason.NOT_A_MEMBER
                    || reason == Reason.UPDATE_NEEDED;
        }

        void print(Printer printer) {
            printer.line("! " + words);
            remedy.lines().forEach(line -> printer.line("  " + line));
        }
    }

    /** The kinds of problems; {@code --json} prints their {@link org.kindling.protocol.Slug}. */
    enum Reason {
        /** The data directory has voted, and its peer was started without that key. */
        VALIDATOR_KEY_MISSING,
        /** The network has rules that this release does not know. */
        UPDATE_NEEDED,
        /** The chain lacks the final block that the capsule names. */
        CAPSULE_CONTRADICTED,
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
        /** Finality has not stalled yet, but fewer failures would stop it. */
        VALIDATORS_MISSING,
        FINALITY_STALLED,
        FINALITY_CONFLICT,
        NOT_ADVERTISED,
        NOT_REACHABLE,
        /** The network is in the internet, but the peer accepts connections only from its own machine. */
        LOOPBACK_ONLY,
        /** Routers keep peers from linking. */
        BEHIND_NAT,
        /** No tracker passes offers for hole punching. */
        NO_INTRODUCER,
        /** A peer behind the same router is not found in the local network. */
        SAME_ROUTER,
        /** The loss of one peer would split the network. */
        DEPENDS_ON_ONE_PEER,
        STALE_TIP,
        /** The disk fails or is full, or a file with too few copies finds no room. */
        FILES_NOT_STORED,
        TOO_FEW_COPIES,
        /** Payments to another ledger are under way, and are not confirmed. */
        PARTNER_UNREACHABLE,
        /** This ledger and another disagree about past payments. */
        PARTNER_DIVERGED,
        CHILD_SILENT,
        /** The public listener lacks a valid certificate or a URL, now or soon. */
        WALLETS_UNREACHABLE,
        /** The statements of a source of peers contradict what this peer sees. */
        SUSPECT_SOURCE,
        NO_NETWORK_CONNECTION,
        /** The capsule names no tracker and no peer. */
        CAPSULE_EMPTY,
        /** Nothing that the capsule names leads into the network. */
        CAPSULE_USELESS
    }
}
