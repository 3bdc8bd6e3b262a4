package org.kindling.protocol.internal;

import java.util.Optional;
import org.kindling.protocol.membership.MemberRole;

/**
 * A key as the state knows it.
 *
 * @param role empty if it is no member
 * @param sequence how often its role has changed since it became a member
 */
public record MemberEntry(Optional<MemberRole> role, long sequence) {
    /** The codes that fit beside the sequence. A key with two roles has that of an administrator. */
    private static final int CODES = 4;

    /** The meaning of an {@link EntryKind#MEMBER}, apart from {@link EntryKind#ALSO_VALIDATOR}. */
    public static MemberEntry of(long stored) {
        return new MemberEntry(MemberRole.of(stored % CODES), stored / CODES);
    }

    /** The value of its {@link EntryKind#MEMBER}. */
    public long stored() {
        long code = is(MemberRole.ADMIN)
                ? MemberRole.ADMIN.code()
                : role.map(MemberRole::code).orElse(0);
        return sequence * CODES + code;
    }

    /** Whether it is or was a member. */
    public boolean isKnown() {
        return role.isPresent() || sequence > 0;
    }

    public boolean isRemoved() {
        return role.isEmpty() && sequence > 0;
    }

    /** Whether it has the rights of this role. */
    public boolean is(MemberRole other) {
        return role.filter(own -> own.includes(other)).isPresent();
    }
}
