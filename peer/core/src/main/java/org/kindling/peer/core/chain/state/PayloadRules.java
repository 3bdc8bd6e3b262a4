package org.kindling.peer.core.chain.state;

import java.util.Optional;
import java.util.function.Function;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/** Rules for payloads that depend on the state or change more than balances: stakes and membership. */
public final class PayloadRules {
    private final StakeTransfer staking;
    private final MemberTransactions members;

    public PayloadRules(NetworkSpec spec) {
        this.staking = new StakeTransfer(spec);
        this.members = new MemberTransactions(spec);
    }

    /**
     * The fault of this transaction in the block at this height, apart from its cost; empty if it has none.
     *
     * @param accounts the accounts before the transaction
     */
    public Optional<Fault> fault(Function<Address, Account> accounts, Transaction transaction, Height height) {
        Optional<Fault> fault = members.fault(accounts, transaction, height);
        return fault.isPresent() ? fault : staking.fault(accounts, transaction, height);
    }

    /** Applies a transaction without faults whose cost is already debited. */
    void apply(StateChanges accounts, StakeTransfer.Changes stakes, Transaction transaction, Height height) {
        staking.apply(accounts, stakes, transaction, height);
        members.apply(accounts, stakes, transaction);
    }
}
