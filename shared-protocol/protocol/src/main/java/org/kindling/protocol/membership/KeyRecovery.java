package org.kindling.protocol.membership;

import java.util.List;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Signers;

/**
 * A decision of administrators to give an account other signers, after the delay that its owner has chosen.
 *
 * @param approvals one per administrator that signed, in ascending order of keys
 */
public record KeyRecovery(Content content, List<Recovery.Approval> approvals) {
    /**
     * The signed content, identical for all administrators.
     *
     * @param account the first key of the account
     * @param sequence how often its keys have changed before, recoveries included. Rationale: after an objection the
     *     decision is void
     */
    public record Content(NetworkId network, PublicKey account, long sequence, Signers signers) {
        public Content {
            ExactNumber.require(sequence, "sequence");
        }

        /** Signs the content as an administrator. */
        public Recovery.Approval sign(KeyPair admin) {
            return new Recovery.Approval(admin.publicKey(), admin.sign(KeysCodec.digest(this)));
        }
    }

    public KeyRecovery {
        approvals = Approvals.checked(approvals);
    }

    /**
     * For a {@link Signers#KEPT} account. A signer of the treasury names an invitation with it, and that invitation
     * then names the member's key.
     */
    public static KeyRecovery ofKept(NetworkId network, PublicKey account, PublicKey named, KeyPair approver) {
        Content content = new Content(network, account, 0, Signers.of(named));
        return new KeyRecovery(content, List.of(content.sign(approver)));
    }

    /** Verifies the signatures of all approvals. */
    public boolean isTrulySigned(SignatureRule rule) {
        return Approvals.areTrulySigned(approvals, KeysCodec.digest(content), rule);
    }
}
