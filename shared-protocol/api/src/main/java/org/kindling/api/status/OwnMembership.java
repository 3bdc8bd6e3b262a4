package org.kindling.api.status;

import java.util.Optional;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.RoleName;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Whether a peer is a member.
 *
 * @param invited whether it has an invitation
 * @param refusal why it is no member, such as {@code invitation-expired}
 * @param words the same as text
 * @param access absent from earlier peers
 * @param key by which administrators name the peer; absent from earlier peers
 * @param countsAsValidator whether the ledger counts the key with which it runs; absent from earlier peers
 * @param postponed present if it does not use its invitation, because it runs with another key
 */
public record OwnMembership(
        RoleName role,
        boolean invited,
        Optional<String> refusal,
        Optional<String> words,
        Optional<String> remedy,
        Optional<AccessRules.Access> access,
        Optional<PublicKey> key,
        Optional<Boolean> countsAsValidator,
        Optional<Boolean> postponed) {}
