package org.kindling.peer.shell.disk;

import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.ledger.Height;

/**
 * The position of a transaction or reward in a chain.
 *
 * @param index counted from zero within the block; the reward follows the last transaction
 */
public record ChainPosition(Height height, int index) implements Comparable<ChainPosition> {
    /** After all others: the start for reading backwards. */
    public static final ChainPosition END = new ChainPosition(new Height(ExactNumber.MAX), Integer.MAX_VALUE);

    public ChainPosition {
        Check.argument(index >= 0, "index %s is negative", index);
    }

    @Override
    public int compareTo(ChainPosition other) {
        int byHeight = height.compareTo(other.height);
        return byHeight != 0 ? byHeight : Integer.compare(index, other.index);
    }
}
