package org.kindling.peer.core.transaction;

import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

/**
 * The places of own transactions in the blocks of the best chain that can still be abandoned.
 *
 * <p>Rationale: an abandoned block brings its transactions along, so one bit for each is enough.
 */
final class IncludedTransactions {
    private final NavigableMap<Long, Places> byHeight = new TreeMap<>();
    private int count;
    private long bytes;

    private static final class Places {
        private final BitSet indexes = new BitSet();
        private long bytes;
    }

    void add(Block block, int index) {
        Places places = byHeight.computeIfAbsent(block.height().value(), height -> new Places());
        if (!places.indexes.get(index)) {
            int sizeBytes = block.transactions().get(index).sizeBytes();
            places.indexes.set(index);
            places.bytes += sizeBytes;
            bytes += sizeBytes;
            count++;
        }
    }

    /** Returns and forgets the own transactions of a block that has left the best chain. */
    List<Transaction> abandon(Block block) {
        Places places = byHeight.remove(block.height().value());
        if (places == null) {
            return List.of();
        }
        release(places);
        return places.indexes.stream()
                .filter(index -> index < block.transactions().size())
                .mapToObj(block.transactions()::get)
                .toList();
    }

    void forgetUpTo(long height) {
        NavigableMap<Long, Places> old = byHeight.headMap(height, true);
        old.values().forEach(this::release);
        old.clear();
    }

    private void release(Places places) {
        count -= places.indexes.cardinality();
        bytes -= places.bytes;
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }
}
