package org.kindling.api.member;

import java.util.List;
import org.kindling.protocol.crypto.PublicKey;

/** A join: the new member and the invitation that it has used. */
public record JoinSummary(
        PublicKey member, RoleName role, PublicKey invitation, String name, List<PublicKey> approvedBy) {}
