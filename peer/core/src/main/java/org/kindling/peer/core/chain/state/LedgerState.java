package org.kindling.peer.core.chain.state;

import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.ledger.Amount;

/**
 * The state after a block. Immutable.
 *
 * @param accounts all balances and nonces
 * @param supply the sum of all balances, less all debts
 * @param votes finality as the votes in the blocks of this branch show it; unchanged since genesis in a network without
 *     votes
 */
public record LedgerState(StateTrie accounts, Amount supply, BranchFinality votes) {
    /** The state with these accounts, whose supply it adds up. */
    public static LedgerState of(StateTrie accounts, BranchFinality votes) {
        return new LedgerState(accounts, accounts.sum().minus(Amount.of(accounts.debts())), votes);
    }

    @Override
    public String toString() {
        return accounts + ", supply " + supply + ", " + votes;
    }
}
