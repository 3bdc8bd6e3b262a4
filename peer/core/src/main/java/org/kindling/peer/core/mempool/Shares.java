package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kindling.protocol.ledger.Address;

/**
 * Transactions that no fee puts in order, with the bytes that each origin has of them, and each sender within its
 * origin (hierarchical fair queueing).
 *
 * <p>Rationale: unless only members can sign, new senders cost nothing, so equal shares for senders alone would give
 * all room to one program.
 */
final class Shares {
    private final boolean isByOrigin;
    private final Ranking<Origin, Ranking<Address, NavigableMap<Long, WaitingTransaction>>> origins = new Ranking<>();

    /** Holders by their bytes, with what each holds. */
    private static final class Ranking<K, V> {
        private final Map<K, Share<V>> byHolder = new LinkedHashMap<>();
        private final NavigableSet<Share<V>> largestFirst = new TreeSet<>(
                (a, b) -> a.bytes == b.bytes ? Long.compare(b.number, a.number) : Long.compare(b.bytes, a.bytes));
        private long shares;
        private long bytes;
        private int count;

        /** Counts a transaction of this size, or with a negative size one less. */
        V change(K holder, int sizeBytes, Supplier<V> empty) {
            Share<V> share = byHolder.computeIfAbsent(holder, key -> new Share<>(++shares, empty.get()));
            largestFirst.remove(share);
            share.bytes += sizeBytes;
            bytes += sizeBytes;
            count += Integer.signum(sizeBytes);
            if (share.bytes == 0) {
                byHolder.remove(holder);
            } else {
                largestFirst.add(share);
            }
            return share.content;
        }

        long bytesOf(K holder) {
            Share<V> share = byHolder.get(holder);
            return share == null ? 0 : share.bytes;
        }

        /** The bytes of all if each holder had as many as this one. */
        long bytesIfAllWereLike(K holder) {
            return bytesOf(holder) * byHolder.size();
        }
    }

    private static final class Share<V> {
        private final long number;
        private final V content;
        private long bytes;

        Share(long number, V content) {
            this.number = number;
            this.content = content;
        }
    }

    /** @param isByOrigin false if each sender is a member, and has a share of its own wherever it submits */
    Shares(boolean isByOrigin) {
        this.isByOrigin = isByOrigin;
    }

    private Origin origin(WaitingTransaction waiting) {
        return isByOrigin ? waiting.origin() : Origin.UNKNOWN;
    }

    void add(WaitingTransaction waiting) {
        change(waiting, waiting.sizeBytes()).put(waiting.nonce(), waiting);
    }

    /** It must have been added. */
    void remove(WaitingTransaction waiting) {
        change(waiting, -waiting.sizeBytes()).remove(waiting.nonce());
    }

    private NavigableMap<Long, WaitingTransaction> change(WaitingTransaction waiting, int sizeBytes) {
        return origins.change(origin(waiting), sizeBytes, Ranking::new)
                .change(waiting.sender(), sizeBytes, TreeMap::new);
    }

    int size() {
        return origins.count;
    }

    long bytes() {
        return origins.bytes;
    }

    int sizeOf(Origin origin) {
        return senders(origin).count;
    }

    long bytesOf(Origin origin) {
        return origins.bytesOf(origin);
    }

    private Ranking<Address, NavigableMap<Long, WaitingTransaction>> senders(Origin origin) {
        var share = origins.byHolder.get(origin);
        return share == null ? new Ranking<>() : share.content;
    }

    /**
     * The room in which this transaction is still within the share of its holder. The first one of a sender needs half
     * as much, so that a busy program does not keep out the other users of its peer.
     */
    long roomClaimedBy(WaitingTransaction entry) {
        var senders = senders(origin(entry));
        if (!isByOrigin) {
            return senders.bytesIfAllWereLike(entry.sender());
        }
        long claimed = origins.bytesIfAllWereLike(entry.origin());
        return senders.bytesOf(entry.sender()) == 0 ? claimed / 2 : claimed;
    }

    /** Offers all transactions for eviction until that is enough: largest shares first, last nonces first. */
    void offerAll(Predicate<WaitingTransaction> isEnough) {
        for (var origin : origins.largestFirst) {
            for (var sender : origin.content.largestFirst) {
                for (WaitingTransaction waiting : sender.content.descendingMap().values()) {
                    if (isEnough.test(waiting)) {
                        return;
                    }
                }
            }
        }
    }

    /**
     * As {@link #offerAll}, but only from shares that stay at least as large as that of the newcomer becomes.
     * Rationale: two holders then never evict each other in turns.
     */
    void offerLarger(WaitingTransaction newcomer, Predicate<WaitingTransaction> isEnough) {
        long originBytes = origins.bytesOf(origin(newcomer)) + newcomer.sizeBytes();
        for (var origin : origins.largestFirst) {
            long spare = origin.bytes - originBytes;
            if (spare <= 0) {
                break;
            }
            for (var sender : origin.content.largestFirst) {
                if (offer(sender.content, spare, isEnough)) {
                    return;
                }
                spare -= sender.bytes;
                if (spare <= 0) {
                    break;
                }
            }
        }
        var senders = senders(origin(newcomer));
        long senderBytes = senders.bytesOf(newcomer.sender()) + newcomer.sizeBytes();
        for (var sender : senders.largestFirst) {
            if (sender.bytes <= senderBytes || offer(sender.content, sender.bytes - senderBytes, isEnough)) {
                return;
            }
        }
    }

    private static boolean offer(
            NavigableMap<Long, WaitingTransaction> byNonce, long bytesMax, Predicate<WaitingTransaction> isEnough) {
        long left = bytesMax;
        for (WaitingTransaction waiting : byNonce.descendingMap().values()) {
            left -= waiting.sizeBytes();
            if (left < 0) {
                return false;
            }
            if (isEnough.test(waiting)) {
                return true;
            }
        }
        return false;
    }

    /** All transactions, so that each beginning of the list has about as many bytes of every holder. */
    List<WaitingTransaction> inTurns() {
        List<Collection<WaitingTransaction>> ofOrigins = new ArrayList<>();
        for (var origin : origins.byHolder.values()) {
            List<Collection<WaitingTransaction>> ofSenders = new ArrayList<>();
            origin.content.byHolder.values().forEach(sender -> ofSenders.add(sender.content.values()));
            ofOrigins.add(interleaved(ofSenders));
        }
        return interleaved(ofOrigins);
    }

    /** @param bytesBefore of the earlier transactions in its queue */
    private record Turn(WaitingTransaction waiting, long bytesBefore) {
        static final Comparator<Turn> ORDER =
                Comparator.comparingLong(Turn::bytesBefore).thenComparing(Turn::waiting, WaitingTransaction.BEST_FIRST);
    }

    private static List<WaitingTransaction> interleaved(List<Collection<WaitingTransaction>> queues) {
        List<Turn> turns = new ArrayList<>();
        for (Collection<WaitingTransaction> queue : queues) {
            long bytes = 0;
            for (WaitingTransaction waiting : queue) {
                turns.add(new Turn(waiting, bytes));
                bytes += waiting.sizeBytes();
            }
        }
        turns.sort(Turn.ORDER);
        return turns.stream().map(Turn::waiting).toList();
    }
}
