package org.kindling.localnet.spec;

import java.security.SecureRandom;
import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;

/**
 * An invitation for ordinary members that the founder signs before the first peer exists.
 *
 * @param uses how many members it admits
 * @param last last block in which it can be used
 * @param name text that all members can read; may be empty
 */
public record GenesisInvitation(int uses, Height last, String name) {
    /** @param trackers where its holders find the peers; empty for peers that have other ways */
    public Capsule of(NetworkSpec network, KeyPair founder, List<String> trackers) {
        KeyPair invitation = KeyPair.generate(new SecureRandom());
        Grant.Content content =
                new Grant.Content(network.id(), invitation.publicKey(), MemberRole.MEMBER, uses, last, name);
        Invitation admission = new Invitation(
                network.membership().secret(), invitation.seed(), new Grant(content, List.of(content.sign(founder))));
        return new Capsule(network.id(), trackers, List.of(), new VouchedBlock(Height.GENESIS, Hash.ZERO))
                .with(admission);
    }
}
