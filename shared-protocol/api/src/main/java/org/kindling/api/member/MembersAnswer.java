package org.kindling.api.member;

import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * All present and former members, in the order in which they joined.
 *
 * @param invitations those that have admitted a member; absent from earlier peers
 * @param waiting decisions that are in no block yet; absent from earlier peers
 */
public record MembersAnswer(
        AccessRules rules,
        List<MemberAnswer> members,
        Optional<List<Invitation>> invitations,
        Optional<List<Waiting>> waiting) {
    /** An invitation that was used. */
    public record Invitation(
            PublicKey invitation, RoleName role, long uses, long lastHeight, String name, List<PublicKey> approvedBy) {}

    /**
     * A decision in the mempool.
     *
     * @param id of its transaction
     * @param decision its encoding in Base64
     */
    public record Waiting(@JsonInline RoleChange change, long sequence, Hash id, String decision) {}

    /** Without what this peer has observed of the members' machines. */
    public MembersAnswer withoutPresence() {
        return new MembersAnswer(
                rules, members.stream().map(MemberAnswer::withoutPresence).toList(), invitations, waiting);
    }
}
