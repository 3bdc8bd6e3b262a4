package org.kindling.protocol.identity;

/** A service that a peer offers. */
public enum Role {
    /** Stores and serves the whole chain. */
    FULL(1),
    /** Produces blocks. */
    PRODUCER(2),
    /** Serves the tracker API. */
    TRACKER(4);

    private final int bit;

    Role(int bit) {
        this.bit = bit;
    }

    /** The role's bit in the encoded set. */
    public int bit() {
        return bit;
    }
}
