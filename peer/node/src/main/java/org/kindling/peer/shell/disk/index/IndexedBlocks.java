package org.kindling.peer.shell.disk.index;

import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.Height;

/**
 * Reads the blocks of the indexed chain, whole or in parts, and notes the height of a damaged one.
 *
 * <p>Keeps the latest block. Rationale: the next line of a history, and the reference of a payment, are usually in the
 * same one.
 */
final class IndexedBlocks {
    private final BlockLog log;
    private final Function<Height, Optional<Hash>> ids;
    private Optional<Block> latestBlock = Optional.empty();
    private Optional<BlockBytes> latestBytes = Optional.empty();
    private Optional<Height> unreadable = Optional.empty();

    /** Decodes a part of a block. */
    interface Part<T> {
        T of(BlockBytes block) throws MalformedException;
    }

    IndexedBlocks(BlockLog log, Function<Height, Optional<Hash>> ids) {
        this.log = log;
        this.ids = ids;
    }

    /** Empty if the block is damaged or not indexed. */
    Optional<Block> whole(Height height) {
        Optional<Hash> id = ids.apply(height);
        if (!id.equals(latestBlock.map(Block::id))) {
            latestBlock = id.flatMap(known -> log.block(known, height.value()));
        }
        if (id.isPresent() && latestBlock.isEmpty()) {
            damaged(height);
        }
        return latestBlock;
    }

    /** Empty if the block is damaged or not indexed. */
    <T> Optional<T> part(Height height, Part<T> part) {
        if (latestBytes.isEmpty() || latestBytes.get().header().height().value() != height.value()) {
            Optional<Hash> id = ids.apply(height);
            latestBytes = id.flatMap(known -> log.bytes(known, height.value()));
            if (latestBytes.isEmpty()) {
                id.ifPresent(known -> damaged(height));
                return Optional.empty();
            }
        }
        BlockBytes block = latestBytes.orElseThrow();
        try {
            return Optional.of(part.of(block));
        } catch (MalformedException e) {
            log.drop(block.header().id(), e);
            damaged(height);
            return Optional.empty();
        }
    }

    private void damaged(Height height) {
        unreadable = Optional.of(height);
        forget();
    }

    /** Must be called when blocks leave the indexed chain. */
    void forget() {
        latestBytes = Optional.empty();
    }

    /** The height of the last damaged block since the previous call. */
    Optional<Height> takeUnreadable() {
        Optional<Height> found = unreadable;
        unreadable = Optional.empty();
        return found;
    }
}
