package org.kindling.peer.boundary.storage;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/** Blocks on disk, readable at any time. Returns only blocks whose {@link Event.Persisted} has been delivered. */
public interface Archive {
    Optional<Block> block(Hash id);

    /** As {@link #block(Hash)}, but faster for a frozen block. */
    default Optional<Block> block(Hash id, long height) {
        return block(id);
    }

    /** As {@link #block(Hash)}, but faster, because another peer that gets the block checks its transactions anyway. */
    default Optional<Block> blockToSend(Hash id) {
        return block(id);
    }

    /** Blocks that a read has shown to be damaged, and that have not been written again. */
    default List<Hash> damaged() {
        return List.of();
    }

    /** The oldest part of the best chain, which a peer does not keep in memory. */
    default FrozenChain frozen() {
        return FrozenChain.NONE;
    }
}
