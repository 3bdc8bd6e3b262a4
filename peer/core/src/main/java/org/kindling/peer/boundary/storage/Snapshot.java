package org.kindling.peer.boundary.storage;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Height;

/**
 * The state after one block.
 *
 * @param history Merkle mountain range over all block ids up to and including this block
 * @param votes encoded result of the votes up to this block, in a format internal to the core; empty without voting
 */
public record Snapshot(Hash block, Height height, StateImage state, MountainRange history, Bytes votes) {
    @Override
    public String toString() {
        return "snapshot at height " + height;
    }
}
