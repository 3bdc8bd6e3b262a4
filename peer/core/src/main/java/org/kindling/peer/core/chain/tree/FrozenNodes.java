package org.kindling.peer.core.chain.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;

/**
 * Creates nodes of frozen blocks when they are needed.
 *
 * <p>A frozen block that is in memory, because its state is, keeps its node there.
 */
public final class FrozenNodes {
    /** Searches whose results are kept. Rationale: while nothing becomes final, every vote names an old checkpoint. */
    private static final int SEARCHES_KEPT = 16;

    private final FrozenChain chain;
    private final BlockNode genesis;
    private final BlockNodes inMemory;
    private final Map<Hash, FrozenBlock> foundById = new BoundedMap<>(SEARCHES_KEPT);
    private final Map<Long, List<Hash>> foundByTime = new BoundedMap<>(SEARCHES_KEPT);
    private long height;

    /** @param inMemory all nodes in memory, genesis included */
    FrozenNodes(FrozenChain chain, BlockNode genesis, BlockNodes inMemory) {
        this.chain = chain;
        this.genesis = genesis;
        this.inMemory = inMemory;
        this.height = chain.height();
    }

    /** Height of the last frozen block; 0 if there is none. The disk may have more, which are ignored. */
    public long height() {
        return height;
    }

    /** Ignores the blocks above this height, so that the disk may replace them. */
    public void ignoreAbove(long last) {
        height = Math.min(height, last);
        foundById.clear();
        foundByTime.clear();
    }

    /** Must be called when the blocks up to this height have been written. */
    public void grownTo(long last) {
        height = last;
    }

    Optional<BlockNode> find(Hash id) {
        return inMemory.find(id).or(() -> search(id).map(this::node));
    }

    /** As {@link #find(Hash)}, but without a search; empty if the block has another height. */
    Optional<BlockNode> find(Hash id, long at) {
        return inMemory.find(id).or(() -> contains(id, at) ? intact(at) : Optional.empty());
    }

    private Optional<FrozenBlock> search(Hash id) {
        Optional<FrozenBlock> found = Optional.ofNullable(foundById.get(id))
                .or(() -> chain.find(id))
                .filter(block -> isFrozen(block.header().height().value()));
        found.ifPresent(block -> foundById.put(id, block));
        return found;
    }

    /**
     * The id of the newest block older than this time, Unix milliseconds, then those of damaged blocks right above it,
     * whose times are unknown. Requires a frozen block that is not older.
     */
    List<Hash> newestBefore(long timeMillis) {
        List<Hash> known = foundByTime.get(timeMillis);
        if (known != null) {
            return known;
        }
        long newest = newestIntactBefore(timeMillis);
        List<Hash> found = new ArrayList<>();
        for (long at = newest; at <= height && (at == newest || intact(at).isEmpty()); at++) {
            id(at).ifPresent(found::add);
        }
        if (found.size() == 1) {
            foundByTime.put(timeMillis, found);
        }
        return found;
    }

    private long newestIntactBefore(long timeMillis) {
        long low = 0;
        long high = height;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            Optional<BlockNode> older = LongStream.rangeClosed(middle, high)
                    .mapToObj(this::intact)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .filter(node -> node.header().timeMillis() < timeMillis);
            if (older.isPresent()) {
                low = older.get().height();
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The id of the frozen block at this height, or of genesis; known also if the block is damaged. */
    public Optional<Hash> id(long at) {
        if (at == 0) {
            return Optional.of(genesis.id());
        }
        return isFrozen(at) ? chain.id(at) : Optional.empty();
    }

    /** Whether the block is applied; true also if it is frozen and damaged. */
    public boolean isApplied(Hash id) {
        return inMemory.find(id).map(BlockNode::isApplied).orElseGet(() -> chain.contains(id));
    }

    /** Whether a block at this height may be frozen. */
    private boolean isFrozen(long at) {
        return at <= height;
    }

    /** Whether the block with this id and height is frozen, or genesis. */
    boolean contains(Hash id, long height) {
        return id(height).filter(id::equals).isPresent();
    }

    /** The frozen block at this height, or genesis. */
    public BlockNode at(long height) {
        return intact(height).orElseThrow(() -> new FrozenBlockLost(height));
    }

    /** The newest frozen block up to this height whose state is in memory, or genesis. */
    public BlockNode newestWithState(long last) {
        List<BlockNode> kept = inMemory.upTo(last);
        for (int i = kept.size() - 1; i >= 0; i--) {
            BlockNode node = kept.get(i);
            if (node.state().isPresent() && contains(node.id(), node.height())) {
                return node;
            }
        }
        return genesis;
    }

    /** As {@link #at}; empty if the block is damaged on disk. */
    Optional<BlockNode> intact(long height) {
        if (height == 0) {
            return Optional.of(genesis);
        }
        return chain.id(height)
                .flatMap(inMemory::find)
                .or(() -> chain.at(height).map(this::node));
    }

    BlockNode parentOf(BlockNode node) {
        BlockNode parent = inMemory.find(node.header().parent()).orElseGet(() -> at(node.height() - 1));
        Check.invariant(parent.id().equals(node.header().parent()), "the parent of %s is gone", node);
        return parent;
    }

    private BlockNode node(FrozenBlock block) {
        BlockNode node = BlockNode.frozen(block, this);
        chain.history(node.height()).ifPresent(node::keepHistory);
        return node;
    }
}
