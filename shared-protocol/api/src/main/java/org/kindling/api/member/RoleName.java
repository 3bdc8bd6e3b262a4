package org.kindling.api.member;

import java.util.Optional;
import org.kindling.protocol.membership.MemberRole;

/** The role of a key. */
public enum RoleName {
    /** It is no member. */
    NONE,
    MEMBER,
    VALIDATOR,
    ADMIN,
    /** A value of a later release. */
    UNKNOWN;

    public static RoleName of(MemberRole role) {
        return switch (role) {
            case MEMBER -> MEMBER;
            case VALIDATOR -> VALIDATOR;
            case ADMIN -> ADMIN;
        };
    }

    public static RoleName of(Optional<MemberRole> role) {
        return role.isPresent() ? of(role.get()) : NONE;
    }

    /** Empty for {@link #NONE} and {@link #UNKNOWN}. */
    public Optional<MemberRole> role() {
        return switch (this) {
            case MEMBER -> Optional.of(MemberRole.MEMBER);
            case VALIDATOR -> Optional.of(MemberRole.VALIDATOR);
            case ADMIN -> Optional.of(MemberRole.ADMIN);
            case NONE, UNKNOWN -> Optional.empty();
        };
    }
}
