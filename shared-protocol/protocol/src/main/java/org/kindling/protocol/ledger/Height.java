package org.kindling.protocol.ledger;

import org.kindling.protocol.ExactNumber;

/**
 * A block height: the position in the chain, starting at zero for the genesis block, at most {@link ExactNumber#MAX}.
 */
public record Height(long value) implements Comparable<Height> {
    /** The height of the genesis block. */
    public static final Height GENESIS = new Height(0);

    public Height {
        ExactNumber.require(value, "height");
    }

    /**
     * A height.
     *
     * @throws IllegalArgumentException unless the number is in 0..{@link ExactNumber#MAX}
     */
    public static Height of(long value) {
        return new Height(value);
    }

    /** This height plus one. */
    public Height next() {
        return new Height(value + 1);
    }

    /** This height plus a number of blocks. */
    public Height plus(long blocks) {
        return new Height(Math.addExact(value, blocks));
    }

    public boolean isAbove(Height other) {
        return value > other.value;
    }

    /** Whether this is the genesis height. */
    public boolean isGenesis() {
        return value == 0;
    }

    @Override
    public int compareTo(Height other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
