package org.kindling.protocol.membership;

import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * What admits one member: administrators permit an invitation key, and that key admits the member. Everyone can verify
 * it, without any other peer.
 *
 * @param use signature of the invitation key under the key of the member
 */
public record Credential(Grant grant, Signature use) {
    /** The credential of a member, made with the private invitation key. */
    public static Credential of(Grant grant, KeyPair invitation, PublicKey member) {
        return new Credential(grant, invitation.sign(MembershipCodec.useDigest(grant.content(), member)));
    }

    /** Verifies all signatures for this member. */
    public boolean isTrulySigned(PublicKey member, SignatureRule rule) {
        return grant.isTrulySigned(rule)
                && rule.accepts(grant.content().invitation(), MembershipCodec.useDigest(grant.content(), member), use);
    }
}
