package org.kindling.protocol.ledger;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;

/**
 * A direct-mapped cache of a pure function of keys or addresses, shared by all threads.
 *
 * <p>Each argument has one place, chosen by its last four bytes, where it replaces any other. Arguments that are chosen
 * to collide therefore cost no more than they would without the cache.
 *
 * @param <V> the immutable result
 */
final class RecentResults<V> {
    /** A power of two. A full cache takes less than 1 MiB. */
    private static final int PLACES = 4_096;

    private record Entry<V>(Bytes argument, V result) {}

    /** Needs no lock: the fields of an entry are final (JLS §17.5), and a stale one is only a miss. */
    @SuppressWarnings("unchecked")
    private final @Nullable Entry<V>[] entries = (Entry<V>[]) new Entry<?>[PLACES];

    private final Function<Bytes, V> function;

    RecentResults(Function<Bytes, V> function) {
        this.function = function;
    }

    /** @param argument at least four bytes */
    V of(Bytes argument) {
        int place = argument.lastInt() & (PLACES - 1);
        Entry<V> entry = entries[place];
        if (entry == null || !entry.argument.equals(argument)) {
            entry = new Entry<>(argument, function.apply(argument));
            entries[place] = entry;
        }
        return entry.result;
    }
}
