package org.kindling.protocol.proof;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/**
 * Consecutive transactions of a journal: the hash chain of all payments in a checked child, or of all notices that its
 * parent has for it.
 *
 * @param previous the digest of the journal before them; zero at first
 * @param before its length then
 */
public record JournalPage(Hash previous, long before, List<Transaction> transactions) {
    /** That of every checked child. Each payment signs it, so no peer can hide from a payer that a child is checked. */
    public static final int RULES_ID = 73;

    public JournalPage {
        transactions = List.copyOf(transactions);
        ExactNumber.require(before, "position");
        Check.argument(!transactions.isEmpty(), "an empty page");
    }

    /** Whether a checked child appends this transaction. */
    public static boolean pays(Transaction transaction) {
        return !transaction.cost().isZero() || remittance(transaction).isPresent();
    }

    /** Whether a parent could count this payment beside a repetition, whatever the child says or proves about it. */
    public static boolean isIrrefutable(Transaction transaction) {
        return transaction.body().rulesId() == RULES_ID
                && !transaction.cost().isZero()
                && Payloads.mark(transaction.body().payload()).isEmpty()
                && Payloads.answer(transaction.body().payload()).isEmpty();
    }

    /** What a transaction adds to the outbox. */
    public static Optional<Remittance> remittance(Transaction transaction) {
        PledgeAct act = Payloads.pledgeAct(transaction.body().payload()).orElse(null);
        if (act instanceof PledgeAct.Withdraw taken) {
            return Optional.of(taken.payment());
        }
        return act instanceof PledgeAct.Send send ? Optional.of(send.payment()) : Optional.empty();
    }

    /** The digest of a journal to which a transaction is added. It covers the signature. */
    public static Hash extend(Hash previous, Transaction transaction) {
        return Pledge.Tag.JOURNAL.of(previous.toArray(), transaction.encoded().toArray());
    }

    /** The entry with the length of a journal. */
    public static Address lengthOf(Pledge pledge) {
        return EntryKind.JOURNAL.at(pledge.address(), 0);
    }

    /** The entry that has {@link #after}. */
    public Address endOf(Pledge pledge) {
        return EntryKind.JOURNAL_MARK.at(pledge.address(), digest());
    }

    /** The length of the journal after them. */
    public long after() {
        return before + transactions.size();
    }

    public List<Remittance> remittances() {
        return transactions.stream().flatMap(each -> remittance(each).stream()).toList();
    }

    /** Those that follow a length; empty unless the next one is among them. */
    public Optional<JournalPage> from(long length) {
        if (length < before || length >= after()) {
            return Optional.empty();
        }
        int count = (int) (length - before);
        return Optional.of(new JournalPage(digest(count), length, transactions.subList(count, transactions.size())));
    }

    /** That of the journal after them. */
    public Hash digest() {
        return digest(transactions.size());
    }

    private Hash digest(int count) {
        Hash digest = previous;
        for (Transaction transaction : transactions.subList(0, count)) {
            digest = extend(digest, transaction);
        }
        return digest;
    }

    /** Whether each is signed, and for the ledger of these votes. */
    boolean isTrulySigned(Vote.Content votes, SignatureRule rule) {
        return transactions.stream()
                .allMatch(each -> each.body().network().equals(votes.network())
                        && each.body().rulesId() == votes.rulesId()
                        && each.isTrulySigned(rule));
    }
}
