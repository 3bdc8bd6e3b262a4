package org.kindling.protocol.membership;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Who may take part in a network.
 *
 * @param secret known to members only, so the spec of a private network is secret as a whole; empty unless private
 * @param adminsNeeded the number of administrators that must approve critical changes: those that make or remove an
 *     administrator or a validator. One administrator is enough for all others
 * @param admins the first administrators, in ascending order of keys; empty if the network is open
 */
public record MembershipRules(Access access, Bytes secret, int adminsNeeded, List<PublicKey> admins) {
    /** The maximum number of first administrators. */
    public static final int ADMINS_MAX = 16;

    /** The maximum of {@link #adminsNeeded}. Rationale: an invitation contains their signatures and must stay short. */
    public static final int NEEDED_MAX = 3;

    /** Everyone may connect, read and write. */
    public static final MembershipRules OPEN = new MembershipRules(Access.OPEN, Bytes.EMPTY, 0, List.of());

    /** Who may connect, read and write. */
    public enum Access {
        /** Everyone may connect, read and write. */
        OPEN(0),
        /** Everyone may connect and read; only members write. */
        COMMUNITY(1),
        /** Only members connect, read and write. */
        PRIVATE(2);

        private final int code;

        Access(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }
    }

    public MembershipRules {
        boolean isOpen = access == Access.OPEN;
        Check.argument(
                secret.size() == (access == Access.PRIVATE ? NetworkSecret.SIZE : 0),
                "a secret of %s bytes for access %s",
                secret.size(),
                access);
        Check.argument(admins.size() <= ADMINS_MAX, "%s administrators, at most %s", admins.size(), ADMINS_MAX);
        Check.argument(isOpen == admins.isEmpty(), "administrators are needed unless the network is open");
        boolean isPossible =
                isOpen ? adminsNeeded == 0 : adminsNeeded >= 1 && adminsNeeded <= Math.min(NEEDED_MAX, admins.size());
        Check.argument(isPossible, "approval by %s of %s administrators", adminsNeeded, admins.size());
        for (int i = 1; i < admins.size(); i++) {
            Check.argument(
                    admins.get(i - 1).compareTo(admins.get(i)) < 0,
                    "administrators are not in ascending order of keys");
        }
        admins = List.copyOf(admins);
    }

    /** Whether the network has members. */
    public boolean isOn() {
        return access != Access.OPEN;
    }

    public boolean isPrivate() {
        return access == Access.PRIVATE;
    }

    /** The number of administrators that must approve a change. */
    public int needed(boolean isCritical) {
        return isCritical ? adminsNeeded : 1;
    }

    /** Never contains the secret. */
    @Override
    public String toString() {
        return access + ", " + adminsNeeded + " of " + admins.size() + " administrators";
    }
}
