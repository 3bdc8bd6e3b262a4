package org.kindling.protocol.message;

import java.util.AbstractList;
import java.util.RandomAccess;

/**
 * The short ids of a compact block, as an immutable list without an object for each.
 *
 * <p>Rationale: a peer receives most blocks from several links, and reads the ids of only one copy.
 */
public final class ShortIds extends AbstractList<Long> implements RandomAccess {
    private final long[] ids;

    /** @param ids must not change afterwards */
    public ShortIds(long[] ids) {
        this.ids = ids;
    }

    @Override
    public Long get(int index) {
        return ids[index];
    }

    @Override
    public int size() {
        return ids.length;
    }
}
