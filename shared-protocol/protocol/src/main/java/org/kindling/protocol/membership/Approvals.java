package org.kindling.protocol.membership;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Recovery;

/** The signatures of administrators under one content. */
final class Approvals {
    private Approvals() {}

    /** A copy, after checking number and order. */
    static List<Recovery.Approval> checked(List<Recovery.Approval> approvals) {
        int count = approvals.size();
        Check.argument(
                count >= 1 && count <= MembershipRules.NEEDED_MAX,
                "%s approvals are outside 1..%s",
                count,
                MembershipRules.NEEDED_MAX);
        for (int i = 1; i < count; i++) {
            Check.argument(
                    approvals.get(i - 1).operator().compareTo(approvals.get(i).operator()) < 0,
                    "approvals are not in ascending order of keys");
        }
        return List.copyOf(approvals);
    }

    static boolean areTrulySigned(List<Recovery.Approval> approvals, Hash digest, SignatureRule rule) {
        return approvals.stream().allMatch(approval -> rule.accepts(approval.operator(), digest, approval.signature()));
    }
}
