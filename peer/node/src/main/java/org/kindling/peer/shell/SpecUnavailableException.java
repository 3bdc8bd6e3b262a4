package org.kindling.peer.shell;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.kindling.protocol.identity.NetworkId;

/** None of the peers and trackers of a capsule returned the spec of its network. */
public final class SpecUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, String> failures;

    private static final String ASK_AGAIN =
            "try again if one of them should be up; otherwise get a new capsule, or a capsule file, which contains the spec";
    /** Members do not say why they refuse somebody, so that strangers learn nothing. */
    private static final String ASK_AN_ADMINISTRATOR =
            "either none of them is up, or the invitation is used up, expired or withdrawn, or older than the"
                    + " network's latest secret, or lacks approvals, as after a change of rules or signers;"
                    + " ask an administrator for a new invitation, or, if this key was removed, for: kindling member promote";

    /** What suggests that the peers are behind NAT. */
    enum Nat {
        NO_SIGN,
        /** Their addresses do not answer, and no tracker has introduced one. */
        POSSIBLE,
        /** A peer has answered through a tracker, but no connection came about. */
        BLOCKS_PUNCHES
    }

    private static final String MAY_BE_AT_HOME =
            ". If they are up, they are probably behind NAT routers: get an invitation"
                    + " that names a running Kindling tracker which they use, or one from a member whose port is forwarded";
    private static final String AT_HOME = "members are up, but NAT routers let no connection through, not even by hole"
            + " punching; a member must forward its peer's port in the router, or run a peer on a public host"
            + " ('kindling host'); then try again";

    /** @param isPrivate whether members refuse everyone whose invitation is not valid */
    SpecUnavailableException(NetworkId network, Map<String, String> failures, boolean isPrivate, Nat nat) {
        super("cannot fetch the spec of network " + network + " ("
                + (failures.isEmpty() ? "the capsule names no peers and no trackers" : text(failures))
                + "); "
                + remedy(isPrivate ? ASK_AN_ADMINISTRATOR : ASK_AGAIN, nat));
        this.failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    }

    private static String remedy(String usual, Nat nat) {
        return switch (nat) {
            case NO_SIGN -> usual;
            case POSSIBLE -> usual + MAY_BE_AT_HOME;
            case BLOCKS_PUNCHES -> AT_HOME;
        };
    }

    private static String text(Map<String, String> failures) {
        return failures.entrySet().stream()
                .map(failure -> failure.getKey() + ": " + failure.getValue())
                .collect(Collectors.joining("; "));
    }

    /** The failed attempts: endpoint or tracker URL to reason. */
    public Map<String, String> failures() {
        return failures;
    }
}
