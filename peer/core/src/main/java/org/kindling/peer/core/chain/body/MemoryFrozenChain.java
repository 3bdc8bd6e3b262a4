package org.kindling.peer.core.chain.body;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;

/** Frozen blocks in memory, for simulated disks and tests. */
public final class MemoryFrozenChain implements FrozenChain {
    private final Map<Hash, Block> blocks;
    private final List<FrozenPage> pages = new ArrayList<>();
    private final Map<Hash, Long> heights = new LinkedHashMap<>();

    /** @param blocks all blocks on the disk */
    public MemoryFrozenChain(Map<Hash, Block> blocks) {
        this.blocks = blocks;
    }

    /** Adds a page in place of those from its height on. */
    public void add(FrozenPage page) {
        while (height() >= page.first()) {
            FrozenPage replaced = pages.removeLast();
            replaced.entries().forEach(entry -> heights.remove(entry.id()));
        }
        pages.add(page);
        long height = page.first();
        for (FrozenPage.Entry entry : page.entries()) {
            heights.put(entry.id(), height++);
        }
    }

    public void copyTo(MemoryFrozenChain other) {
        pages.forEach(other::add);
    }

    /** Whether a real disk would not read this header at a start. */
    public boolean contains(BlockHeader header) {
        return header.height().value() <= height()
                && !pages.getLast().sideBlocks().contains(header.id());
    }

    @Override
    public long height() {
        return (long) pages.size() * FrozenPage.BLOCKS;
    }

    @Override
    public Optional<Hash> id(long height) {
        return entry(height).map(FrozenPage.Entry::id);
    }

    @Override
    public Optional<FrozenBlock> at(long height) {
        return entry(height)
                .flatMap(entry -> Optional.ofNullable(blocks.get(entry.id()))
                        .map(block -> new FrozenBlock(block.header(), entry.work())));
    }

    @Override
    public boolean contains(Hash id) {
        return heights.containsKey(id);
    }

    @Override
    public Optional<FrozenBlock> find(Hash id) {
        return Optional.ofNullable(heights.get(id)).flatMap(this::at);
    }

    @Override
    public Optional<MountainRange> history(long pageEnd) {
        return pageEnd % FrozenPage.BLOCKS == 0 && pageEnd > 0 && pageEnd <= height()
                ? Optional.of(pages.get(page(pageEnd)).history())
                : Optional.empty();
    }

    private Optional<FrozenPage.Entry> entry(long height) {
        return height < 1 || height > height()
                ? Optional.empty()
                : Optional.of(pages.get(page(height)).entries().get((int) ((height - 1) % FrozenPage.BLOCKS)));
    }

    private static int page(long height) {
        return (int) ((height - 1) / FrozenPage.BLOCKS);
    }
}
