package org.kindling.api.member;

/**
 * Which peers may take part in a network.
 *
 * @param adminsNeeded administrators that must approve a change of administrators or validators
 */
public record AccessRules(Access access, int adminsNeeded) {
    /** What needs membership. */
    public enum Access {
        /** Nothing. */
        OPEN,
        /** Writing. */
        COMMUNITY,
        /** Connecting. */
        PRIVATE,
        /** A value of a later release. */
        UNKNOWN
    }
}
