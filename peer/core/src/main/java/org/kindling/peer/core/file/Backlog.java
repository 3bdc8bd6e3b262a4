package org.kindling.peer.core.file;

import java.util.BitSet;
import java.util.function.IntPredicate;

/** Holdings that wait for attention: those with too few copies first, and the newest first among equals. */
final class Backlog {

    private final BitSet unsorted = new BitSet(0);
    private final BitSet later = new BitSet(0);

    void add(int index) {
        unsorted.set(index);
    }

    void addAll(BitSet indexes) {
        unsorted.or(indexes);
    }

    void remove(int index) {
        unsorted.clear(index);
        later.clear(index);
    }

    boolean isEmpty() {
        return unsorted.isEmpty() && later.isEmpty();
    }

    /** The next one, which stays until it is removed; -1 if there is none. */
    int peek(IntPredicate isUrgent) {
        for (int index = unsorted.length() - 1; index >= 0; index = unsorted.length() - 1) {
            if (isUrgent.test(index)) {
                return index;
            }
            unsorted.clear(index);
            later.set(index);
        }
        return later.length() - 1;
    }
}
