package org.kindling.peer.core.mempool;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;
import org.kindling.protocol.crypto.Hash;

/** The room in a {@link Mempool} for one new transaction, and those of other senders that would leave for it. */
final class Room {
    /** Upper bounds for transactions behind a missing nonce, which gossip also causes by delivering out of order. */
    static final int GAPPED_MAX = 2_048;

    static final int GAPPED_BYTES_MAX = 2 << 20;

    private final MempoolIndex index;
    private final Limits.Mempool limits;
    private final WaitingTransaction entry;
    private final Map<Hash, WaitingTransaction> evicted = new LinkedHashMap<>();
    private long bytesEvicted;

    Room(MempoolIndex index, Limits.Mempool limits, WaitingTransaction entry) {
        this.index = index;
        this.limits = limits;
        this.entry = entry;
    }

    /** Whether the transaction fits once the chosen ones have left. */
    boolean suffices() {
        return suffices(limits.transactionsMax() - index.byId().size(), limits.bytesMax() - index.bytes());
    }

    /** The same for the bounds of those behind a missing nonce. */
    boolean sufficesBehindGap() {
        return suffices(
                GAPPED_MAX - index.gapped().size(),
                GAPPED_BYTES_MAX - index.gapped().bytes());
    }

    private boolean suffices(int placesLeft, long bytesLeft) {
        long room = bytesLeft + bytesEvicted;
        return placesLeft + evicted.size() > 0 && entry.sizeBytes() <= room
                || index.rival(entry.sender(), entry.nonce())
                        .filter(rival -> entry.sizeBytes() <= room + rival.sizeBytes())
                        .isPresent();
    }

    /**
     * Chooses transactions to evict; too few if the new one cannot have their room.
     *
     * @param urgent those that stay in any case
     * @param isUrgent whether the new one goes before all others
     */
    void make(List<WaitingTransaction> urgent, boolean isUrgent) {
        Set<Hash> kept = new LinkedHashSet<>();
        urgent.forEach(waiting -> kept.add(waiting.id()));
        Predicate<WaitingTransaction> isEnough = victim -> {
            if (!suffices() && !victim.sender().equals(entry.sender()) && !kept.contains(victim.id())) {
                index.queue(victim).from(victim).forEach(this::choose);
            }
            return suffices();
        };
        index.gapped().offerAll(isEnough);
        if (entry.feeRate() == 0 && !isUrgent) {
            index.free().offerLarger(entry, isEnough);
            return;
        }
        index.free().offerAll(isEnough);
        for (WaitingTransaction cheapest : index.byFee().descendingMap().values()) {
            if (cheapest.feeRate() >= entry.feeRate() && !isUrgent || isEnough.test(cheapest)) {
                break;
            }
        }
    }

    /** The same for a transaction behind a missing nonce, which only evicts others of that kind. */
    void makeBehindGap() {
        if (!sufficesBehindGap() || !suffices()) {
            index.gapped().offerLarger(entry, victim -> {
                if (!victim.sender().equals(entry.sender())) {
                    choose(victim);
                }
                return sufficesBehindGap() && suffices();
            });
        }
    }

    private void choose(WaitingTransaction victim) {
        if (evicted.putIfAbsent(victim.id(), victim) == null) {
            bytesEvicted += victim.sizeBytes();
        }
    }

    /** Evicts the chosen transactions. */
    void clear() {
        evicted.values().forEach(index::evict);
    }

    /** Restores the bounds after transactions have lost their predecessors. */
    static void trimGapped(MempoolIndex index) {
        while (index.gapped().size() > GAPPED_MAX || index.gapped().bytes() > GAPPED_BYTES_MAX) {
            index.gapped().offerAll(victim -> {
                index.evict(victim);
                return true;
            });
        }
    }
}
