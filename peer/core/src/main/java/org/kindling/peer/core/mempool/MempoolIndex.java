package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/** The waiting transactions of a {@link Mempool} by id, sender, fee rate and share. It checks no rule and no limit. */
final class MempoolIndex {
    private final boolean areSendersMembers;
    private final Map<Hash, WaitingTransaction> byId = new LinkedHashMap<>();
    private final Map<Long, Transaction> byShortId = new LinkedHashMap<>();
    private final Map<Address, SenderQueue> bySender = new LinkedHashMap<>();
    private final NavigableMap<MempoolPage.Position, WaitingTransaction> byFee = new TreeMap<>();
    /** By arrival, like the decisions. */
    private final NavigableMap<Long, WaitingTransaction> conditional = new TreeMap<>();

    private final NavigableMap<Long, WaitingTransaction> decisions = new TreeMap<>();
    private final List<Transaction> removed = new ArrayList<>();
    private Shares gapped = new Shares(true);
    private Shares free;
    private long bytes;
    private long changes;
    private long earliestHeight = Long.MAX_VALUE;
    private long earliestMillis = Long.MAX_VALUE;

    MempoolIndex(boolean areSendersMembers) {
        this.areSendersMembers = areSendersMembers;
        this.free = new Shares(!areSendersMembers);
    }

    // ------------------------------------------------------------------ queries; the results must not be changed

    Map<Hash, WaitingTransaction> byId() {
        return byId;
    }

    Map<Long, Transaction> byShortId() {
        return byShortId;
    }

    Map<Address, SenderQueue> bySender() {
        return bySender;
    }

    NavigableMap<MempoolPage.Position, WaitingTransaction> byFee() {
        return byFee;
    }

    /** Those about stakes or members, in the order of their arrival. */
    Collection<WaitingTransaction> conditional() {
        return conditional.values();
    }

    /** Those of administrators, in the order of their arrival. */
    Collection<WaitingTransaction> decisions() {
        return decisions.values();
    }

    /** Those behind a missing nonce. */
    Shares gapped() {
        return gapped;
    }

    /** Those that pay no fee and are behind no missing nonce. */
    Shares free() {
        return free;
    }

    long bytes() {
        return bytes;
    }

    long changes() {
        return changes;
    }

    /** Empty if nothing of this sender waits. */
    SenderQueue queue(Address sender) {
        SenderQueue queue = bySender.get(sender);
        return queue == null ? new SenderQueue(0) : queue;
    }

    SenderQueue queue(WaitingTransaction waiting) {
        return queue(waiting.sender());
    }

    Optional<WaitingTransaction> rival(Address sender, long nonce) {
        SenderQueue queue = bySender.get(sender);
        return queue == null ? Optional.empty() : queue.at(nonce);
    }

    // ------------------------------------------------------------------ changes

    /** Its nonce must be free, and its queue must {@link #follow} the account. */
    void insert(WaitingTransaction waiting, Account account) {
        byId.put(waiting.id(), waiting);
        byShortId.putIfAbsent(waiting.shortId(), waiting.transaction());
        SenderQueue queue = bySender.computeIfAbsent(waiting.sender(), sender -> new SenderQueue(account.nonce()));
        long missing = queue.missing();
        queue.put(waiting);
        shares(waiting, waiting.nonce() > missing).ifPresent(shares -> shares.add(waiting));
        gapMoved(queue, missing);
        byFee.put(waiting.position(), waiting);
        if (waiting.isConditional()) {
            conditional.put(waiting.position().arrival(), waiting);
            waiting.decision().ifPresent(any -> decisions.put(waiting.position().arrival(), waiting));
        }
        bytes += waiting.sizeBytes();
        noteExpiry(waiting);
        changes++;
    }

    private void noteExpiry(WaitingTransaction waiting) {
        Expiry expiry = waiting.expiry();
        if (expiry instanceof Expiry.AtTime time) {
            earliestMillis = Math.min(earliestMillis, time.lastMillis());
        } else {
            earliestHeight = Math.min(earliestHeight, expiry.encoded());
        }
    }

    private Optional<Shares> shares(WaitingTransaction waiting, boolean isGapped) {
        if (isGapped) {
            return Optional.of(gapped);
        }
        return waiting.feeRate() == 0 ? Optional.of(free) : Optional.empty();
    }

    /** Notes the next nonce of this account. */
    void follow(Address sender, Account account) {
        SenderQueue queue = bySender.get(sender);
        if (queue != null && queue.start() != account.nonce()) {
            long missing = queue.missing();
            queue.startAt(account.nonce());
            gapMoved(queue, missing);
        }
    }

    /** Moves the transactions between the earlier and the present first free nonce to their side of the gap. */
    private void gapMoved(SenderQueue queue, long before) {
        long now = queue.missing();
        if (Math.abs(now - before) <= 1) {
            return;
        }
        for (WaitingTransaction waiting : queue.between(Math.min(before, now), Math.max(before, now))) {
            shares(waiting, now > before).ifPresent(shares -> shares.remove(waiting));
            shares(waiting, now < before).ifPresent(shares -> shares.add(waiting));
        }
    }

    /** Fills the pool anew. Rationale: a block usually includes most of what waits, and none of that is read here. */
    void keepValid(StateTrie state) {
        List<SenderQueue> queues = List.copyOf(bySender.values());
        byId.clear();
        byShortId.clear();
        bySender.clear();
        byFee.clear();
        conditional.clear();
        decisions.clear();
        gapped = new Shares(true);
        free = new Shares(!areSendersMembers);
        bytes = 0;
        earliestHeight = Long.MAX_VALUE;
        earliestMillis = Long.MAX_VALUE;
        changes++;
        for (SenderQueue queue : queues) {
            Account account = state.funds(queue.last().transaction());
            List<WaitingTransaction> valid = queue.validFor(account);
            valid.forEach(waiting -> insert(waiting, account));
            queue.uncovered(account, valid).forEach(waiting -> removed.add(waiting.transaction()));
        }
    }

    /** Removes a transaction that is in no block. */
    void evict(WaitingTransaction waiting) {
        remove(waiting);
        removed.add(waiting.transaction());
    }

    void remove(WaitingTransaction waiting) {
        byId.remove(waiting.id());
        byShortId.remove(waiting.shortId(), waiting.transaction());
        SenderQueue queue = queue(waiting);
        long missing = queue.missing();
        shares(waiting, waiting.nonce() > missing).ifPresent(shares -> shares.remove(waiting));
        queue.remove(waiting);
        gapMoved(queue, missing);
        if (queue.isEmpty()) {
            bySender.remove(waiting.sender());
        }
        byFee.remove(waiting.position());
        if (waiting.isConditional()) {
            conditional.remove(waiting.position().arrival());
            decisions.remove(waiting.position().arrival());
        }
        bytes -= waiting.sizeBytes();
        changes++;
    }

    void removeInvalid(Address sender, StateTrie state) {
        SenderQueue queue = bySender.get(sender);
        if (queue == null) {
            return;
        }
        Account account = state.funds(queue.last().transaction());
        follow(sender, account);
        for (WaitingTransaction invalid : queue.invalidFor(account)) {
            if (invalid.nonce() < account.nonce()) {
                remove(invalid);
            } else {
                evict(invalid);
            }
        }
    }

    void dropExpired(Height next, StateTrie state) {
        if (earliestHeight >= next.value() && earliestMillis >= state.clockMillis()) {
            return;
        }
        byId.values().stream()
                .filter(waiting -> waiting.isExpired(next, state))
                .toList()
                .forEach(this::evict);
        earliestHeight = Long.MAX_VALUE;
        earliestMillis = Long.MAX_VALUE;
        byId.values().forEach(this::noteExpiry);
    }

    /** Counts a transaction of an abandoned block, which cannot return, among those that have left. */
    void noteLost(Transaction transaction) {
        removed.add(transaction);
    }

    boolean hasRemoved() {
        return !removed.isEmpty();
    }

    /** Returns and forgets what has left for no block. */
    List<Transaction> takeRemoved() {
        List<Transaction> taken = List.copyOf(removed);
        removed.clear();
        return taken;
    }
}
