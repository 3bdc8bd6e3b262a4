package org.kindling.peer.core.chain.payload;

import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * Where a payload stands.
 *
 * @param height that of the block with the transaction
 */
public record RuleContext(NetworkSpec spec, Transaction transaction, Height height) {
    /** The first key of the sender's account. */
    public PublicKey sender() {
        return transaction.body().sender();
    }

    /** The address of the sender's account. */
    public Address account() {
        return transaction.sender();
    }

    public MemberRules members() {
        return new MemberRules(spec);
    }

    public StakingRules staking() {
        return new StakingRules(spec);
    }
}
