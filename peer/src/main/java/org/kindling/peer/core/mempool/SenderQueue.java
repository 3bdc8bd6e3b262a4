package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Transaction;

/** Waiting transactions of one sender by nonce, possibly with gaps. */
final class SenderQueue {
    private final TreeMap<Long, WaitingTransaction> byNonce = new TreeMap<>();
    /** The sum cannot overflow: each cost is below 2^53 and the queue is short. */
    private long costs;

    Optional<WaitingTransaction> at(long nonce) {
        return Optional.ofNullable(byNonce.get(nonce));
    }

    void put(WaitingTransaction waiting) {
        costs = costBesides(waiting.nonce()) + waiting.cost().units();
        byNonce.put(waiting.nonce(), waiting);
    }

    void remove(WaitingTransaction waiting) {
        if (byNonce.remove(waiting.nonce(), waiting)) {
            costs -= waiting.cost().units();
        }
    }

    int size() {
        return byNonce.size();
    }

    boolean isEmpty() {
        return byNonce.isEmpty();
    }

    /** The transaction with the last nonce; there must be one. */
    WaitingTransaction last() {
        return byNonce.lastEntry().getValue();
    }

    /** Whether all transactions have earlier nonces. */
    boolean endsBefore(long nonce) {
        return byNonce.isEmpty() || byNonce.lastKey() < nonce;
    }

    /** In the order of their nonces. */
    List<Transaction> all() {
        return byNonce.values().stream().map(WaitingTransaction::transaction).toList();
    }

    /** This transaction and all with later nonces, which depend on it. */
    List<WaitingTransaction> from(WaitingTransaction first) {
        return List.copyOf(byNonce.tailMap(first.nonce(), true).values());
    }

    /** Transactions with a later nonce. */
    List<WaitingTransaction> after(long nonce) {
        return List.copyOf(byNonce.tailMap(nonce, false).values());
    }

    /** Transactions that are invalid for this account: used nonces, and those beyond its balance. */
    List<WaitingTransaction> invalidFor(Account account) {
        List<WaitingTransaction> invalid =
                new ArrayList<>(byNonce.headMap(account.nonce()).values());
        List<WaitingTransaction> valid = validFor(account);
        invalid.addAll(after(
                valid.isEmpty()
                        ? account.nonce() - 1
                        : valid.get(valid.size() - 1).nonce()));
        return invalid;
    }

    /** Transactions with unused nonces, as far as the balance of this account covers them. */
    List<WaitingTransaction> validFor(Account account) {
        if (endsBefore(account.nonce())) {
            return List.of();
        }
        long left = account.balance().units();
        List<WaitingTransaction> valid = new ArrayList<>();
        for (WaitingTransaction waiting : byNonce.tailMap(account.nonce()).values()) {
            left -= waiting.cost().units();
            if (left < 0) {
                break;
            }
            valid.add(waiting);
        }
        return valid;
    }

    /** The first free nonce from {@code from} on. */
    long nextNonce(long from) {
        long next = from;
        while (byNonce.containsKey(next)) {
            next++;
        }
        return next;
    }

    /** Sum of the sizes from the nonce {@code from} to the first free one. */
    long bytesWithoutGap(long from) {
        long next = from;
        long bytes = 0;
        for (WaitingTransaction waiting : byNonce.tailMap(from).values()) {
            if (waiting.nonce() != next++) {
                break;
            }
            bytes += waiting.sizeBytes();
        }
        return bytes;
    }

    /** Total cost without the transaction of this nonce. */
    long costBesides(long nonce) {
        WaitingTransaction same = byNonce.get(nonce);
        return costs - (same == null ? 0 : same.cost().units());
    }
}
