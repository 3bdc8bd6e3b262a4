package org.kindling.protocol.ledger;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;

/**
 * A statement signed by operators that some validators are permanently absent, so that the others can continue.
 *
 * @param approvals one per operator that signed, in ascending order of keys
 */
public record Recovery(Content content, List<Approval> approvals) {
    /** The maximum number of validators declared absent at once. */
    public static final int ABSENT_MAX = Voting.FOUNDERS_MAX;

    /**
     * The signed content, identical for all operators.
     *
     * @param lastFinal the checkpoint at which the network is stalled. Rationale: a statement for one outage is void in
     *     the next
     * @param absent in ascending order of keys
     */
    public record Content(NetworkId network, int branch, Checkpoint lastFinal, List<PublicKey> absent) {
        public Content {
            Check.argument(branch >= 0, "branch %s is negative", branch);
            Check.argument(!absent.isEmpty(), "no absent validators");
            absent = ascending(absent, ABSENT_MAX, "validators");
        }

        /** The number of the rule set: {@link #branch} under a name that does not also mean a fork. */
        public int rulesId() {
            return branch;
        }

        /** Signs the content as an operator. */
        public Approval sign(KeyPair operator) {
            return new Approval(operator.publicKey(), operator.sign(LedgerCodec.recoveryDigest(this)));
        }
    }

    /** One operator's signature. */
    public record Approval(PublicKey operator, Signature signature) {}

    public Recovery {
        Check.argument(!approvals.isEmpty(), "no operator has approved");
        approvals = List.copyOf(approvals);
        ascending(approvals.stream().map(Approval::operator).toList(), Voting.Operators.MAX, "operators");
    }

    static List<PublicKey> ascending(List<PublicKey> keys, int most, String what) {
        Check.argument(keys.size() <= most, "%s %s, at most %s", keys.size(), what, most);
        for (int i = 1; i < keys.size(); i++) {
            Check.argument(
                    keys.get(i - 1).compareTo(keys.get(i)) < 0, "the keys of %s are not in ascending order", what);
        }
        return List.copyOf(keys);
    }

    /** Verifies the signatures of all approvals. */
    public boolean isTrulySigned(SignatureRule rule) {
        return approvals.stream()
                .allMatch(approval ->
                        rule.accepts(approval.operator(), LedgerCodec.recoveryDigest(content), approval.signature()));
    }

    /** Whether enough of these operators have signed. */
    public boolean isEnoughFor(Voting.Operators operators) {
        long known = approvals.stream()
                .filter(approval -> operators.keys().contains(approval.operator()))
                .count();
        return !operators.keys().isEmpty() && known >= operators.needed();
    }
}
