package org.kindling.peer.boundary.storage;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;

/**
 * The oldest part of the best chain without genesis. Its headers are only on disk and are found by height and by id.
 *
 * <p>It consists of whole {@link FrozenPage}s. Rationale: memory and start time of a peer must not grow with the chain;
 * go-ethereum moves old blocks to a "freezer" for the same reason.
 */
public interface FrozenChain {
    /** The chain without any frozen block. */
    FrozenChain NONE = new FrozenChain() {
        @Override
        public long height() {
            return 0;
        }

        @Override
        public Optional<Hash> id(long height) {
            return Optional.empty();
        }

        @Override
        public boolean contains(Hash id) {
            return false;
        }

        @Override
        public Optional<FrozenBlock> find(Hash id) {
            return Optional.empty();
        }

        @Override
        public Optional<FrozenBlock> at(long height) {
            return Optional.empty();
        }

        @Override
        public Optional<MountainRange> history(long pageEnd) {
            return Optional.empty();
        }
    };

    /** Height of the last frozen block; 0 if there is none. */
    long height();

    /** The id of the frozen block at a height. */
    Optional<Hash> id(long height);

    /** The frozen block at a height; empty also if it is damaged. */
    Optional<FrozenBlock> at(long height);

    /** Whether the block is frozen; true also if it is damaged. */
    boolean contains(Hash id);

    /** A frozen block; empty also if it is damaged. */
    Optional<FrozenBlock> find(Hash id);

    /** The range over all block ids from genesis to the last block of a page. */
    Optional<MountainRange> history(long pageEnd);
}
