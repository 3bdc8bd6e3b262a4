package org.kindling.peer.core.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/**
 * Recently received transactions and the links that have them. Bounded; removing the oldest entry costs one redundant
 * check later.
 *
 * <p>A transaction counts as seen only after it has passed its check; until then only identical copies are ignored.
 * Rationale: the id does not cover the signature, so a forged copy must not block the valid one (Bitcoin Core
 * distinguishes copies by witness id).
 *
 * <p>Of transactions that a block includes only the ids are kept, and of fewer of them. Rationale: they are most of the
 * entries of a busy peer, and all that matters is to ignore copies that are still on the way.
 */
final class SeenTransactions {
    private static final int HOLDERS_MAX = 16;
    /** For one transaction in a block, as many others are remembered. */
    private static final int OTHERS_PER_INCLUDED = 4;

    private static final class Entry {
        private final List<LinkId> holders = new ArrayList<>(2);
        /** Empty once the transaction is known to be valid. */
        private List<Signature> inCheck = List.of();

        private boolean isValid;
    }

    private final Map<Hash, Entry> entries;
    private final Set<Hash> included;
    private final Map<Long, Hash> byShortId;

    SeenTransactions(int entriesMax) {
        this.entries = new BoundedMap<>(entriesMax);
        this.included = BoundedMap.set(Math.max(1, entriesMax / OTHERS_PER_INCLUDED));
        this.byShortId = new BoundedMap<>(Math.max(1, entriesMax / OTHERS_PER_INCLUDED));
    }

    /** Whether the transaction is known to be correctly signed. */
    boolean contains(Hash transaction) {
        Entry entry = entries.get(transaction);
        return entry == null ? included.contains(transaction) : entry.isValid;
    }

    /**
     * Registers a check of this copy.
     *
     * @return false if the transaction is known to be valid or this copy is already being checked
     */
    boolean startCheck(Transaction copy) {
        Entry entry = entries.get(copy.id());
        if (entry == null && included.contains(copy.id()) || entry != null && entry.isValid) {
            return false;
        }
        Entry started = entry == null ? entry(copy.id()) : entry;
        if (started.inCheck.contains(copy.signature())) {
            return false;
        }
        started.inCheck = started.inCheck.isEmpty()
                ? List.of(copy.signature())
                : Stream.concat(started.inCheck.stream(), Stream.of(copy.signature()))
                        .toList();
        return true;
    }

    /** Marks the transaction as correctly signed; no further copy is checked. */
    void markValid(Hash transaction) {
        included.remove(transaction);
        Entry entry = entry(transaction);
        entry.isValid = true;
        entry.inCheck = List.of();
    }

    /** Marks the transaction as correctly signed and included in a block, with which it now spreads. */
    void markIncluded(Hash transaction) {
        entries.remove(transaction);
        included.add(transaction);
    }

    void remove(Hash transaction) {
        entries.remove(transaction);
        included.remove(transaction);
    }

    /** Removes the valid transactions that are in no block and do not match. */
    void retain(Predicate<Hash> isWaiting) {
        entries.entrySet().removeIf(entry -> entry.getValue().isValid && !isWaiting.test(entry.getKey()));
    }

    boolean isIncluded(Hash transaction) {
        return included.contains(transaction);
    }

    private Entry entry(Hash transaction) {
        Entry entry = entries.get(transaction);
        if (entry == null) {
            entry = new Entry();
            entries.put(transaction, entry);
            byShortId.put(Message.CompactBlock.shortId(transaction), transaction);
        }
        return entry;
    }

    /** A transaction that has arrived lately, whatever has become of it. */
    Optional<Hash> withShortId(long shortId) {
        return Optional.ofNullable(byShortId.get(shortId));
    }

    boolean isInCheck(Hash transaction) {
        Entry entry = entries.get(transaction);
        return entry != null && !entry.isValid;
    }

    /** @return whether this {@link #contains} the transaction */
    boolean addHolder(Hash transaction, LinkId link) {
        Entry entry = entries.get(transaction);
        if (entry != null && entry.holders.size() < HOLDERS_MAX && !entry.holders.contains(link)) {
            entry.holders.add(link);
        }
        return entry == null ? included.contains(transaction) : entry.isValid;
    }

    boolean isHeldBy(Hash transaction, LinkId link) {
        Entry entry = entries.get(transaction);
        return entry != null && entry.holders.contains(link);
    }

    /**
     * Removes a copy that was not checked or was refused for a temporary reason, so that it is checked when it arrives
     * again.
     */
    void forget(Transaction copy) {
        Entry entry = entries.get(copy.id());
        if (entry != null && !entry.isValid) {
            entry.inCheck = entry.inCheck.stream()
                    .filter(signature -> !signature.equals(copy.signature()))
                    .toList();
            if (entry.inCheck.isEmpty()) {
                entries.remove(copy.id());
            }
        }
    }
}
