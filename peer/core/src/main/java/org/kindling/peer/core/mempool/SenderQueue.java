package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Transaction;

/** Waiting transactions of one sender by nonce, possibly with gaps. */
final class SenderQueue {
    private final TreeMap<Long, WaitingTransaction> byNonce = new TreeMap<>();
    private final TreeMap<Long, Transaction> keyChanges = new TreeMap<>();
    /** The nonces of those that use a mark. Two peers can each accept one with the same mark. */
    private final Map<Hash, List<Long>> marks = new LinkedHashMap<>();

    /** The sum cannot overflow: the funds of the sender, which are below 2^54, have covered it. */
    private long costs;

    private long bytes;

    /** The next nonce of the account. */
    private long start;
    /** The first free nonce from {@link #start} on. */
    private long missing;

    SenderQueue(long start) {
        this.start = start;
        this.missing = start;
    }

    long start() {
        return start;
    }

    /** Follows the account to this nonce. */
    void startAt(long nonce) {
        missing = nextNonce(nonce);
        start = nonce;
    }

    /** The first free nonce; later transactions are behind a gap. */
    long missing() {
        return missing;
    }

    Optional<WaitingTransaction> at(long nonce) {
        return Optional.ofNullable(byNonce.get(nonce));
    }

    void put(WaitingTransaction waiting) {
        costs = costBesides(waiting.nonce()) + waiting.cost().units();
        WaitingTransaction replaced = byNonce.put(waiting.nonce(), waiting);
        bytes += waiting.sizeBytes() - (replaced == null ? 0 : replaced.sizeBytes());
        missing = firstFree(missing);
        if (replaced != null) {
            forget(replaced);
        }
        waiting.mark()
                .ifPresent(mark ->
                        marks.computeIfAbsent(mark, first -> new ArrayList<>(1)).add(waiting.nonce()));
        if (PayloadKind.of(waiting.transaction()) == PayloadKind.SET_KEYS) {
            keyChanges.put(waiting.nonce(), waiting.transaction());
        }
    }

    private void forget(WaitingTransaction waiting) {
        keyChanges.remove(waiting.nonce());
        waiting.mark()
                .ifPresent(mark -> marks.computeIfPresent(mark, (same, nonces) -> {
                    nonces.remove(Long.valueOf(waiting.nonce()));
                    return nonces.isEmpty() ? null : nonces;
                }));
    }

    /** Whether a transaction with another nonce uses this mark. */
    boolean hasMarkBesides(Hash mark, long nonce) {
        List<Long> nonces = marks.get(mark);
        return nonces != null && !nonces.equals(List.of(nonce));
    }

    /** The last change of keys with an earlier nonce. */
    Optional<Transaction> keyChangeBefore(long nonce) {
        return Optional.ofNullable(keyChanges.lowerEntry(nonce)).map(Map.Entry::getValue);
    }

    void remove(WaitingTransaction waiting) {
        if (byNonce.remove(waiting.nonce(), waiting)) {
            forget(waiting);
            costs -= waiting.cost().units();
            bytes -= waiting.sizeBytes();
            missing = waiting.nonce() < start ? missing : Math.min(missing, waiting.nonce());
        }
    }

    int size() {
        return byNonce.size();
    }

    long bytes() {
        return bytes;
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
        invalid.addAll(uncovered(account, validFor(account)));
        return invalid;
    }

    /** Transactions with unused nonces after the result of {@link #validFor}. */
    List<WaitingTransaction> uncovered(Account account, List<WaitingTransaction> valid) {
        long last = valid.isEmpty() ? account.nonce() - 1 : valid.getLast().nonce();
        return endsBefore(last + 1) ? List.of() : after(last);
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
        return List.copyOf(valid);
    }

    /** The first free nonce from {@code from} on. */
    long nextNonce(long from) {
        return from >= start && from <= missing ? missing : firstFree(from);
    }

    private long firstFree(long from) {
        long next = from;
        while (byNonce.containsKey(next)) {
            next++;
        }
        return next;
    }

    /** Transactions with a nonce above the first and below the second. */
    Collection<WaitingTransaction> between(long above, long below) {
        return byNonce.subMap(above, false, below, false).values();
    }

    /** Total cost without the transaction of this nonce. */
    long costBesides(long nonce) {
        WaitingTransaction same = byNonce.get(nonce);
        return costs - (same == null ? 0 : same.cost().units());
    }
}
