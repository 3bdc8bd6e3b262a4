package org.kindling.peer.core.mempool;

import java.util.Comparator;
import java.util.Optional;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;

/**
 * A waiting transaction with frequently used derived values.
 *
 * @param position unique, because arrivals are
 * @param replacements how many transactions with this nonce were replaced without a fee before it
 */
record WaitingTransaction(
        Transaction transaction,
        Address sender,
        Amount cost,
        MempoolPage.Position position,
        Origin origin,
        int replacements) {
    /** Highest fee rate first. */
    static final Comparator<WaitingTransaction> BEST_FIRST = Comparator.comparing(WaitingTransaction::position);

    static WaitingTransaction of(Transaction transaction, long arrival, Origin origin) {
        return new WaitingTransaction(
                transaction,
                transaction.sender(),
                transaction.cost(),
                new MempoolPage.Position(rate(transaction), arrival),
                origin,
                0);
    }

    /** This transaction in the place of one with the same nonce. */
    WaitingTransaction replacing(WaitingTransaction rival) {
        return new WaitingTransaction(transaction, sender, cost, position, origin, rival.replacements + 1);
    }

    /** What administrators decide with it; empty for other transactions. */
    Optional<MemberChange.Content> decision() {
        return Payloads.decision(transaction).map(MemberChange::content);
    }

    /** Whether it concerns stakes, members or the books, so that transactions of others can make it void. */
    boolean isConditional() {
        return switch (PayloadKind.of(transaction)) {
            case TRANSFER, INSCRIPTION -> false;
            case NOTARISATION -> isFailure();
            case STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> true;
        };
    }

    Optional<Hash> mark() {
        return Payloads.mark(transaction.body().payload());
    }

    long feeRate() {
        return position.feeRate();
    }

    /** The product cannot overflow: an amount has 53 bits. */
    private static long rate(Transaction transaction) {
        return transaction.body().fee().units() * 1024 / transaction.sizeBytes();
    }

    Hash id() {
        return transaction.id();
    }

    long shortId() {
        return transaction.shortId();
    }

    long nonce() {
        return transaction.body().nonce();
    }

    int sizeBytes() {
        return transaction.sizeBytes();
    }

    Amount fee() {
        return transaction.body().fee();
    }

    Expiry expiry() {
        return transaction.body().validUntil();
    }

    boolean isExpired(Height next, StateTrie state) {
        return Mandates.isExpired(state, transaction, next) && !isFailure();
    }

    boolean isFailure() {
        return transaction.failed().isPresent();
    }

    @Override
    public String toString() {
        return id().shortHex() + " nonce " + nonce() + " fee rate " + feeRate();
    }
}
