package org.kindling.cli.support;

import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.member.AccessRules;

/** What the rules of a network say about its members. */
public final class Memberships {
    private Memberships() {}

    /** Whether administrators admit members and appoint validators, so that there is no staking. */
    public static boolean hasMembers(NetworkAnswer network) {
        return network.membership()
                .filter(rules -> rules.access() != AccessRules.Access.OPEN)
                .isPresent();
    }
}
