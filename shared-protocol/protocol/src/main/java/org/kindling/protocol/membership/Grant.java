package org.kindling.protocol.membership;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * The permission of administrators to admit members with an invitation key.
 *
 * @param approvals one per administrator that signed, in ascending order of keys
 */
public record Grant(Content content, List<Recovery.Approval> approvals) {
    /** The maximum number of members that one invitation admits. */
    public static final int USES_MAX = 10_000;

    /** The longest name, in UTF-8. */
    public static final int NAME_BYTES_MAX = 64;

    /** From version 2 of the rules on, a {@link Content#last} of at least this is a time in Unix milliseconds. */
    public static final long TIME_MIN = TransactionBody.TIME_MIN;

    /**
     * The signed content, identical for all administrators.
     *
     * @param invitation the invitation key, whose private part only invited people have
     * @param role the role of the new members
     * @param uses the number of members it admits
     * @param last the last height at which it admits members, or the last time; see {@link #validUntil}
     * @param name whom it is for, as the administrator wrote it; may be empty
     */
    public record Content(
            NetworkId network, PublicKey invitation, MemberRole role, int uses, Height last, String name) {
        public Content {
            Check.argument(uses >= 1 && uses <= USES_MAX, "%s uses are outside 1..%s", uses, USES_MAX);
            requireName(name);
        }

        /** What {@link #last} means. */
        public Expiry validUntil() {
            return Expiry.of(last.value());
        }

        /** Signs the content as an administrator. */
        public Recovery.Approval sign(KeyPair admin) {
            return new Recovery.Approval(admin.publicKey(), admin.sign(MembershipCodec.digest(this)));
        }
    }

    public Grant {
        approvals = Approvals.checked(approvals);
    }

    /** Verifies the signatures of all approvals. */
    public boolean isTrulySigned(SignatureRule rule) {
        return Approvals.areTrulySigned(approvals, MembershipCodec.digest(content), rule);
    }

    /** @throws IllegalArgumentException if a member cannot have this name */
    public static void requireName(String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        Check.argument(bytes <= NAME_BYTES_MAX, "a name of %s bytes, at most %s", bytes, NAME_BYTES_MAX);
        Check.argument(
                Printable.isPrintable(name), "a name has no line breaks, control characters or invisible characters");
    }
}
