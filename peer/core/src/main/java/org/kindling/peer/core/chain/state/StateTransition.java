package org.kindling.peer.core.chain.state;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.trie.Salts;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;

/**
 * Applies transactions to the accounts: a pure function of the parent's state and the block.
 *
 * <p>Transactions apply in order, and one invalid transaction refuses the whole block. The sender pays amounts and fee,
 * its nonce rises by one, the payees receive the amounts. At the end the producer receives all fees and the reward.
 * Signatures and vote rewards are handled elsewhere.
 */
public final class StateTransition {

    private final NetworkSpec spec;
    private final TransactionRules rules;
    private final PayloadRules payloads;
    private final Issuance issuance;

    /** Result of applying transactions. */
    public sealed interface Result {
        /** The accounts after the block; their root is not computed yet. */
        record Moved(StateTrie state, StakeChanges stakes) implements Result {}

        /** The first invalid transaction and its fault; the accounts are unchanged. */
        record Refused(Hash transaction, Fault fault) implements Result {}
    }

    public StateTransition(NetworkSpec spec) {
        this.spec = spec;
        this.rules = new TransactionRules(spec);
        this.payloads = new PayloadRules(spec);
        this.issuance = new Issuance(spec);
    }

    /** Applies these transactions, in this order, in a block at this height, which must be above genesis. */
    public Result apply(StateTrie parentState, Height height, Address producer, List<Transaction> transactions) {
        return apply(parentState, height, producer, transactions, issuance.rewardAt(height));
    }

    /** As above with a different reward for the producer. */
    Result apply(
            StateTrie parentState, Height height, Address producer, List<Transaction> transactions, Amount reward) {
        StateChanges changes = new StateChanges(parentState);
        StakeChanges stakes = new StakeChanges();
        Amount income = reward;
        Optional<Salts> salts = parentState.salts();
        for (int at = 0; at < transactions.size(); at++) {
            Transaction transaction = transactions.get(at);
            if (at > 0
                    && Payloads.isSalt(transaction)
                    && salts.isPresent()
                    && salts.get().isPair(transactions.get(at - 1), transaction)) {
                continue;
            }
            PayloadRule rule = RuleSelector.of(transaction);
            RuleContext context = new RuleContext(spec, transaction, height);
            Optional<Fault> fault = spend(changes, rule, context);
            if (fault.isPresent()) {
                return new Result.Refused(transaction.id(), fault.get());
            }
            List<Payment> payments = rule.payments();
            for (int i = 0; i < payments.size(); i++) {
                changes.credit(payments.get(i).to(), payments.get(i).amount());
            }
            PayloadRules.apply(changes, stakes, rule, context);
            income = income.plus(transaction.body().fee());
        }
        changes.credit(producer, income);
        return new Result.Moved(changes.applied(), stakes);
    }

    private Optional<Fault> spend(StateChanges changes, PayloadRule rule, RuleContext context) {
        Transaction transaction = context.transaction();
        Optional<Fault> fault = rules.fault(transaction);
        if (fault.isPresent()) {
            return fault;
        }
        if (Mandates.isExpired(changes, transaction, context.height())
                && transaction.failed().isEmpty()) {
            return Optional.of(Fault.TRANSACTION_EXPIRED);
        }
        StateChanges.Entry account = changes.entry(transaction.sender());
        long nonce = transaction.body().nonce();
        if (nonce != account.nonce()) {
            return Optional.of(nonce < account.nonce() ? Fault.NONCE_USED : Fault.NONCE_TOO_FAR);
        }
        fault = payloads.fault(changes, rule, context);
        if (fault.isPresent()) {
            return fault;
        }
        Amount cost = transaction.cost();
        if (account.covers(cost)) {
            account.spend(cost);
        } else if (cost.units() <= changes.funds(transaction.body().sender())) {
            changes.debit(transaction.sender(), cost);
            account.spend(Amount.ZERO);
        } else {
            return Optional.of(Fault.BALANCE_TOO_LOW);
        }
        return Optional.empty();
    }

    /** Applies the transactions of a valid block as far as they decide who validates; checks and pays nothing. */
    Result.Moved applyToValidators(StateTrie parentState, Height height, List<Transaction> transactions) {
        StateChanges changes = new StateChanges(parentState);
        StakeChanges stakes = new StakeChanges();
        transactions.forEach(transaction -> payloads.applyToValidators(changes, stakes, transaction, height));
        return new Result.Moved(changes.applied(), stakes);
    }
}
