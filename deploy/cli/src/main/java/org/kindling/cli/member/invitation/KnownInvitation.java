package org.kindling.cli.member.invitation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.member.MembersAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;

/**
 * The public part of an invitation, which admits no member.
 *
 * @param lastHeight the last block in which it can be used, or its {@link #expiry}
 * @param name may be empty
 */
public record KnownInvitation(
        PublicKey key, MemberRole role, int uses, long lastHeight, String name, List<PublicKey> approvedBy) {

    /** Whether an invitation admits members, and why not. */
    public enum State {
        OPEN,
        /** Too few present administrators have approved it, or for a validator too few signers of the treasury. */
        APPROVALS_MISSING,
        USED_UP,
        EXPIRED,
        WITHDRAWN;

        /** Whether it admits members, now or after an approval. */
        public boolean isPending() {
            return this == OPEN || this == APPROVALS_MISSING;
        }
    }

    public static KnownInvitation of(Grant grant) {
        Grant.Content content = grant.content();
        return new KnownInvitation(
                content.invitation(),
                content.role(),
                content.uses(),
                content.last().value(),
                MemberName.shown(content.name()),
                grant.approvals().stream().map(Recovery.Approval::operator).toList());
    }

    /** Empty if it has no role that this release knows. */
    public static Optional<KnownInvitation> of(MembersAnswer.Invitation used) {
        return used.role()
                .role()
                .map(role -> new KnownInvitation(
                        used.invitation(),
                        role,
                        (int) Math.max(0, Math.min(Integer.MAX_VALUE, used.uses())),
                        used.lastHeight(),
                        MemberName.shown(used.name()),
                        used.approvedBy()));
    }

    /** Empty if it expires with a block. */
    public Optional<Instant> expiry() {
        return Expiry.of(lastHeight).time();
    }

    /** As the API has it. */
    public MembersAnswer.Invitation json() {
        return new MembersAnswer.Invitation(key, RoleName.of(role), uses, lastHeight, name, approvedBy);
    }
}
