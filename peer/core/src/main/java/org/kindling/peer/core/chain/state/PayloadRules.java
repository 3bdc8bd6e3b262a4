package org.kindling.peer.core.chain.state;

import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberRole;

/** Rules for transactions that depend on the state or change more than balances: stakes, members, keys and quota. */
public final class PayloadRules {
    private final StakeTransfer staking;
    private final MemberTransactions members;
    private final KeyTransactions keys;
    private final InheritanceRules inheritance;

    public PayloadRules(NetworkSpec spec) {
        this.staking = new StakeTransfer(spec);
        this.members = new MemberTransactions(spec);
        this.keys = new KeyTransactions(spec);
        this.inheritance = new InheritanceRules(spec);
    }

    /**
     * The fault of this transaction in the block at this height, apart from its cost; empty if it has none.
     *
     * @param accounts the accounts before the transaction
     */
    public Optional<Fault> fault(Function<Address, Account> accounts, Transaction transaction, Height height) {
        Optional<Fault> fault = versionFault(accounts, transaction);
        if (fault.isEmpty()) {
            fault = members.fault(accounts, transaction, height);
        }
        return fault.isPresent() ? fault : staking.fault(accounts, transaction, height);
    }

    private Optional<Fault> versionFault(Function<Address, Account> accounts, Transaction transaction) {
        if (!ActiveRules.isSecondOrLater(accounts)) {
            return needsSecondVersion(transaction.body()) ? Optional.of(Fault.RULES_TOO_OLD) : Optional.empty();
        }
        Optional<Fault> fault = inheritance.fault(accounts, transaction);
        if (fault.isEmpty()) {
            fault = keys.fault(accounts, transaction);
        }
        return fault.isPresent() ? fault : Quota.fault(accounts, transaction);
    }

    /** Whether it has anything that earlier releases cannot decode. */
    private static boolean needsSecondVersion(TransactionBody body) {
        Payload payload = body.payload();
        return body.signers().isPresent()
                || payload instanceof PayloadV2
                || payload instanceof Payload.Transfer transfer
                        && transfer.reference().isPresent()
                || payload instanceof Payload.Join join
                        && join.credential().grant().content().role() == MemberRole.VALIDATOR_ADMIN
                || payload instanceof Payload.ChangeMember change
                        && (change.change().content().isNotice()
                                || change.change().content().role().equals(Optional.of(MemberRole.VALIDATOR_ADMIN)));
    }

    /** Applies a transaction without faults whose cost is already debited. */
    void apply(StateChanges accounts, StakeTransfer.Changes stakes, Transaction transaction, Height height) {
        Quota.apply(accounts, transaction);
        applyToValidators(accounts, stakes, transaction, height);
        KeyTransactions.apply(accounts, transaction);
        InheritanceRules.apply(accounts, transaction);
    }

    /** Applies only what decides who validates. */
    void applyToValidators(
            StateChanges accounts, StakeTransfer.Changes stakes, Transaction transaction, Height height) {
        staking.apply(accounts, stakes, transaction, height);
        members.apply(accounts, stakes, transaction);
    }
}
