package org.kindling.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;

/**
 * The public part of an invitation, which admits no member.
 *
 * @param lastHeight the last block in which it can be used
 * @param name may be empty
 */
record KnownInvitation(
        PublicKey key, MemberRole role, int uses, long lastHeight, String name, List<PublicKey> approvedBy) {

    /** Whether an invitation admits members, and why not. */
    enum State {
        OPEN,
        /** Too few of its signers are administrators: not yet enough, or one was removed. */
        APPROVALS_MISSING,
        USED_UP,
        EXPIRED,
        WITHDRAWN;

        /** Whether it admits members, now or after an approval. */
        boolean isPending() {
            return this == OPEN || this == APPROVALS_MISSING;
        }
    }

    static KnownInvitation of(Grant grant) {
        Grant.Content content = grant.content();
        return new KnownInvitation(
                content.invitation(),
                content.role(),
                content.uses(),
                content.last().value(),
                MemberName.shown(content.name()),
                grant.approvals().stream().map(Recovery.Approval::operator).toList());
    }

    /** Reads an element of {@code invitations} in {@code /v1/members}, or {@link #json}; empty if it is neither. */
    static Optional<KnownInvitation> of(JsonNode shape) {
        try {
            List<PublicKey> approvedBy = new ArrayList<>();
            shape.path("approvedBy").forEach(key -> approvedBy.add(PublicKey.fromHex(key.asText())));
            PublicKey key = PublicKey.fromHex(shape.path("invitation").asText());
            return RoleConverter.of(shape.path("role").asText())
                    .map(role -> new KnownInvitation(
                            key,
                            role,
                            shape.path("uses").asInt(),
                            shape.path("lastHeight").asLong(),
                            MemberName.shown(shape.path("name").asText()),
                            approvedBy));
        } catch (IllegalArgumentException notAKey) {
            return Optional.empty();
        }
    }

    ObjectNode json() {
        ObjectNode shape = JsonNodeFactory.instance
                .objectNode()
                .put("invitation", key.hex())
                .put("role", role.word())
                .put("uses", uses)
                .put("lastHeight", lastHeight)
                .put("name", name);
        ArrayNode approvals = shape.putArray("approvedBy");
        approvedBy.forEach(admin -> approvals.add(admin.hex()));
        return shape;
    }
}
