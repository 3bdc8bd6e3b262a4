package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * Accounts and transactions as of one block, with the evidence that the block is final. {@link Trust#verify} checks it.
 *
 * @param charter empty for a client that has it
 * @param steps lead from the validators that the client trusts to those of {@code finality}
 * @param finality empty in a network without validators
 * @param header the block that {@code finality} makes final; without validators the head
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record LedgerProof(
        Optional<Charter> charter,
        List<ValidatorStep> steps,
        Optional<ValidatorStep.Certified> finality,
        BlockHeader header,
        List<AccountPath> accounts,
        List<Inclusion> transactions) {
    public static final int ACCOUNTS_MAX = 64;
    public static final int TRANSACTIONS_MAX = 32;

    public LedgerProof {
        steps = List.copyOf(steps);
        accounts = List.copyOf(accounts);
        transactions = List.copyOf(transactions);
    }

    /** The same accounts, with the parts that come from the history. */
    public LedgerProof with(
            Optional<Charter> itsCharter, List<ValidatorStep> itsSteps, List<Inclusion> itsTransactions) {
        return new LedgerProof(itsCharter, itsSteps, finality, header, accounts, itsTransactions);
    }
}
