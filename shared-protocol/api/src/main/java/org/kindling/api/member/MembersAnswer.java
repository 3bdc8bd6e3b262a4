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
 * @param allNamed true for a partial answer that has all members with their names; otherwise absent
 */
public record MembersAnswer(
        AccessRules rules,
        List<MemberAnswer> members,
        Optional<List<Invitation>> invitations,
        Optional<List<Waiting>> waiting,
        Optional<Boolean> allNamed) {

    /** An answer with the whole history. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public MembersAnswer(
            AccessRules rules,
            List<MemberAnswer> members,
            Optional<List<Invitation>> invitations,
            Optional<List<Waiting>> waiting) {
        this(rules, members, invitations, waiting, Optional.empty());
    }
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
        return with(members.stream().map(MemberAnswer::withoutPresence).toList());
    }

    /** The same about other members. */
    public MembersAnswer with(List<MemberAnswer> others) {
        return new MembersAnswer(rules, others, invitations, waiting, allNamed);
    }
}
