package org.kindling.peer.shell.disk.blocks;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;

/** Where the blocks that are not frozen are in the block log. One thread adds and freezes; any thread reads. */
public final class BlockPlaces {
    /** The place of a frozen block that was damaged before; nothing can be read there. */
    private static final LogFrame.Place LOST = new LogFrame.Place(0, 0);

    /** Position of a block in the log and in the block tree. */
    public record Entry(LogFrame.Place place, Hash parent, long height) {}

    private final Map<Hash, Entry> entries = new ConcurrentHashMap<>();
    /**
     * All blocks in the order of the log, also those that are no longer in {@link #entries} or were written again.
     * Rationale: each page removes blocks from the front, so that the time for a page does not depend on the number of
     * blocks in memory.
     */
    private final Deque<Written> inOrder = new ArrayDeque<>();

    /** Blocks with a missing ancestor. They are kept only while a start reads their part of the log anyway. */
    private final Set<Hash> aside = new HashSet<>();

    private record Written(Hash id, long offset) {}

    void add(BlockHeader header, LogFrame.Place place) {
        entries.put(
                header.id(), new Entry(place, header.parent(), header.height().value()));
        inOrder.addLast(new Written(header.id(), place.offset()));
    }

    /** Notes that an ancestor of this block is missing. */
    void setAside(Hash id) {
        aside.add(id);
    }

    /** Notes that this block is in use again. */
    void takeUp(Hash id) {
        aside.remove(id);
    }

    Optional<Entry> of(Hash id) {
        return Optional.ofNullable(entries.get(id));
    }

    boolean remove(Hash id, Entry entry) {
        return entries.remove(id, entry);
    }

    Collection<Entry> all() {
        return entries.values();
    }

    /** Moves the blocks of a page to the frozen ones. Side blocks below them are forgotten, some of them later. */
    void freeze(FrozenPage page, FrozenBlocks frozen) throws IOException {
        List<LogFrame.Place> places = new ArrayList<>(FrozenPage.BLOCKS);
        long height = page.first();
        for (FrozenPage.Entry block : page.entries()) {
            Entry entry = entries.get(block.id());
            places.add(entry == null ? frozen.place(height).orElse(LOST) : entry.place());
            height++;
        }
        if (page.first() <= frozen.height()) {
            setAsideReplaced(page, frozen);
        }
        int old = 0;
        long readFrom = LogHeader.BYTES;
        for (Written block : inOrder) {
            if (isNeeded(block, page)) {
                readFrom = block.offset();
                break;
            }
            old++;
        }
        frozen.add(page, places, readFrom);
        page.entries().forEach(block -> entries.remove(block.id()));
        for (int i = 0; i < old; i++) {
            Written block = inOrder.removeFirst();
            entries.computeIfPresent(
                    block.id(), (id, entry) -> entry.place().offset() == block.offset() ? null : entry);
            aside.remove(block.id());
        }
    }

    /** Sets aside the descendants of the frozen blocks that this page replaces. */
    private void setAsideReplaced(FrozenPage page, FrozenBlocks frozen) {
        Set<Hash> kept = page.entries().stream().map(FrozenPage.Entry::id).collect(Collectors.toSet());
        List<Map.Entry<Hash, Entry>> lowestFirst = new ArrayList<>(entries.entrySet());
        lowestFirst.sort(Comparator.comparingLong(block -> block.getValue().height()));
        for (Map.Entry<Hash, Entry> block : lowestFirst) {
            Hash parent = block.getValue().parent();
            long below = block.getValue().height() - 1;
            boolean isParentReplaced = below >= page.first()
                    && !kept.contains(parent)
                    && frozen.id(below).filter(parent::equals).isPresent();
            if (isParentReplaced || aside.contains(parent)) {
                aside.add(block.getKey());
            }
        }
    }

    private boolean isNeeded(Written block, FrozenPage page) {
        Entry entry = entries.get(block.id());
        return entry != null
                && !aside.contains(block.id())
                && entry.place().offset() == block.offset()
                && (entry.height() > page.last() || page.sideBlocks().contains(block.id()));
    }
}
