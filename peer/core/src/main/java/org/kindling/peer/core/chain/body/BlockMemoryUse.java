package org.kindling.peer.core.chain.body;

import org.kindling.protocol.ledger.Block;

/** Estimates the memory that a block takes: its encoded bytes and the objects decoded from them. */
public final class BlockMemoryUse {
    /** In a full block of the smallest transactions, objects take most of the memory. */
    private static final long BYTES_PER_TRANSACTION = 1_024;

    private static final long BYTES_PER_BLOCK = 2_048;

    /** Memory reserved for a block that was requested and has not arrived. */
    public static final long EXPECTED_BYTES = 2L * Block.BYTES_MAX;

    private BlockMemoryUse() {}

    /** Upper bound of the memory that the block takes. */
    public static long bytes(Block block) {
        return BYTES_PER_BLOCK + BYTES_PER_TRANSACTION * block.transactions().size() + block.sizeBytes();
    }
}
