package org.kindling.peer.core.chain;

import java.math.BigInteger;
import java.util.Optional;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * A final block with its verified state, from which a chain continues without the blocks below. To that chain they look
 * like frozen ones that are damaged.
 *
 * @param work weight of the chain up to the block, as another peer has stated it
 * @param range over all block ids up to and including this one
 */
public record VerifiedSnapshot(BlockHeader header, BigInteger work, MountainRange range, LedgerState state)
        implements FrozenChain {
    /** @param slot of the final checkpoint that has this block */
    public FetchedSnapshot stored(NetworkSpec spec, Slot slot) {
        return new FetchedSnapshot(header, slot, work, new SnapshotStates(spec).snapshot(header, state, range));
    }

    @Override
    public long height() {
        return header.height().value();
    }

    @Override
    public Optional<Hash> id(long height) {
        return at(height).map(block -> header.id());
    }

    @Override
    public Optional<FrozenBlock> at(long height) {
        return height == height() ? Optional.of(new FrozenBlock(header, work)) : Optional.empty();
    }

    @Override
    public boolean contains(Hash id) {
        return id.equals(header.id());
    }

    @Override
    public Optional<FrozenBlock> find(Hash id) {
        return contains(id) ? at(height()) : Optional.empty();
    }

    @Override
    public Optional<MountainRange> history(long pageEnd) {
        return at(pageEnd).map(block -> range);
    }
}
