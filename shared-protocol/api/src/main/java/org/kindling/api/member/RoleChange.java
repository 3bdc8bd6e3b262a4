package org.kindling.api.member;

import java.util.List;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A decision of administrators about a member or an invitation.
 *
 * @param role none removes the member or withdraws the invitation
 */
public record RoleChange(PublicKey member, RoleName role, List<PublicKey> approvedBy) {}
