package org.kindling.peer.boundary.storage;

import java.math.BigInteger;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Slot;

/**
 * The snapshot of another peer from which this one works, until it has all blocks below.
 *
 * @param slot of the final checkpoint that has this block
 * @param work weight of the chain up to the block
 */
public record FetchedSnapshot(BlockHeader header, Slot slot, BigInteger work, Snapshot snapshot) {
    public Checkpoint checkpoint() {
        return new Checkpoint(slot, header.id());
    }
}
