package org.kindling.peer.core.validation;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Transaction;

/** Checks the signatures of a batch of transactions; yields {@link TransactionsChecked}. */
public record CheckTransactions(List<Transaction> transactions) implements Computation {
    /** A payment with a reference fits, and no more than a few signatures. */
    private static final int BRIEF_BYTES_MAX = 512;

    public CheckTransactions {
        transactions = List.copyOf(transactions);
    }

    @Override
    public ComputationResult run(SignatureRule rule) {
        List<VerifiedTransaction> verified = new ArrayList<>();
        List<Transaction> forged = new ArrayList<>();
        for (Transaction transaction : transactions) {
            if (VerifiedTransaction.isTrulySigned(transaction, rule)) {
                transaction.prepareForBlock();
                verified.add(new VerifiedTransaction(transaction));
            } else {
                forged.add(transaction);
            }
        }
        return new TransactionsChecked(verified, forged);
    }

    @Override
    public boolean isBrief() {
        return transactions.size() == 1 && transactions.get(0).sizeBytes() <= BRIEF_BYTES_MAX;
    }

    /** The batch itself: equal transactions have equal signatures. */
    @Override
    public Object memoKey() {
        return this;
    }

    /**
     * Result of a batch of transactions, each list in the order of the batch.
     *
     * @param forged transactions with an invalid signature
     */
    public record TransactionsChecked(List<VerifiedTransaction> verified, List<Transaction> forged)
            implements ComputationResult {
        public TransactionsChecked {
            verified = List.copyOf(verified);
            forged = List.copyOf(forged);
        }
    }
}
