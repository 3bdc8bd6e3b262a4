package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.core.file.Holding.State;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;

/** The contents that this peer knows, and their state on its disk. */
final class Shelf {

    /** Rationale: a sync of much more would delay those of the ledger, which share the journal of the disk. */
    private static final long UNSYNCED_BYTES_MAX = 16L << 20;

    private final DiskQueue disk;
    private final List<Holding> holdings = new ArrayList<>();
    private final Map<Content.Id, Holding> byId = new LinkedHashMap<>();
    private final Map<Content, Holding> byContent = new LinkedHashMap<>();

    /** What was on the disk at the start and has no holding yet, and whether it is whole. */
    private final Map<Content, Boolean> found = new LinkedHashMap<>();

    private final Map<PublicKey, Long> usedByOwner = new LinkedHashMap<>();
    private final BitSet changed = new BitSet();
    private final BitSet learned = new BitSet();

    /** Holdings whose last task the disk has refused. */
    private final BitSet unfinished = new BitSet();

    private long usedBytes;
    private long damaged;

    Shelf(DiskQueue disk) {
        this.disk = disk;
    }

    void scanned(ContentStore.Scan scan) {
        found.putAll(scan.contents());
    }

    /** Follows the ledger. A content that it does not know stays on the disk, but is not served. */
    void list(Catalogue.Contents contents) {
        contents.owners().keySet().forEach(this::holding);
        List.copyOf(found.keySet()).forEach(this::holding);
        for (Holding holding : holdings) {
            PublicKey owner = contents.owners().get(holding.content);
            if (!Objects.equals(owner, holding.owner)) {
                learned.set(holding.index, learned.get(holding.index) || !holding.isListed());
                account(holding, -1);
                holding.owner = owner;
                account(holding, 1);
                changed.set(holding.index);
            }
            if (holding.isKept() && contents.erased().contains(holding.content)) {
                drop(holding);
            }
        }
    }

    private void holding(Content content) {
        if (byContent.containsKey(content)) {
            return;
        }
        Holding holding = new Holding(holdings.size(), content);
        holdings.add(holding);
        byContent.put(content, holding);
        byId.putIfAbsent(holding.id, holding);
        Boolean isWhole = found.remove(content);
        if (isWhole != null && isWhole) {
            set(holding, State.WHOLE);
        } else if (isWhole != null) {
            examine(holding);
        }
    }

    List<Holding> all() {
        return holdings;
    }

    Holding at(int index) {
        return holdings.get(index);
    }

    Optional<Holding> listed(Content.Id id) {
        return Optional.ofNullable(byId.get(id)).filter(Holding::isListed);
    }

    Optional<Holding> listed(Content content) {
        return Optional.ofNullable(byContent.get(content)).filter(Holding::isListed);
    }

    long usedBytes() {
        return usedBytes;
    }

    Map<PublicKey, Long> usedByOwner() {
        return usedByOwner;
    }

    long damaged() {
        return damaged;
    }

    /** Visits each holding whose state or pieces have changed, with whether it has only now been listed. */
    void takeChanges(BiConsumer<Holding, Boolean> visitor) {
        for (int index = changed.nextSetBit(0); index >= 0; index = changed.nextSetBit(index)) {
            boolean isNew = learned.get(index);
            changed.clear(index);
            learned.clear(index);
            visitor.accept(holdings.get(index), isNew);
        }
    }

    void reserve(Holding holding) {
        set(holding, State.PARTIAL);
    }

    void refuse(Holding holding, FileRefusal reason) {
        if (holding.refusal == null) {
            changed.set(holding.index);
        }
        holding.refusal = reason;
    }

    /** Counts bytes that are about to be written, and returns whether to sync after them. */
    boolean isSyncDue(Holding holding, int bytes) {
        holding.unsyncedBytes += bytes;
        boolean isDue = holding.unsyncedBytes >= UNSYNCED_BYTES_MAX;
        holding.unsyncedBytes %= UNSYNCED_BYTES_MAX;
        return isDue;
    }

    /** All slices of this piece are written. */
    void stored(Holding holding, int piece) {
        holding.pieces.set(piece);
        changed.set(holding.index);
        if (holding.pieces.cardinality() == holding.content.pieces()) {
            set(holding, State.CHECKING);
            runAlone(holding, 0, store -> store.finish(holding.content), isWhole -> {
                if (isWhole) {
                    set(holding, State.WHOLE);
                } else {
                    examine(holding);
                }
            });
        }
    }

    void uploaded(Holding holding, long bytes) {
        holding.uploadedBytes = bytes;
        if (bytes == holding.content.size()) {
            set(holding, State.WHOLE);
        }
    }

    /**
     * Runs a task that reads verified pieces. If it finds none, the whole content is examined.
     *
     * @param done gets nothing in that case
     */
    <T> void read(Holding holding, long bytes, Function<ContentStore, Optional<T>> work, Consumer<Optional<T>> done) {
        int generation = holding.generation;
        disk.share(holding, bytes, work, result -> {
            Optional<T> value = result.flatMap(Function.identity());
            if (value.isEmpty() && holding.generation == generation && holding.isKept()) {
                damaged++;
                examine(holding);
            }
            done.accept(value);
        });
    }

    /** Deletes what the disk has of it. */
    void drop(Holding holding) {
        holding.drops++;
        set(holding, State.ABSENT);
        runAlone(holding, 0, store -> store.erase(holding.content), freeBytes -> {});
    }

    /** Repeats the tasks that the disk has refused. */
    void retry() {
        List<Holding> again = unfinished.stream().mapToObj(holdings::get).toList();
        unfinished.clear();
        for (Holding holding : again) {
            if (holding.state == State.CHECKING) {
                examine(holding);
            } else if (holding.state == State.ABSENT) {
                drop(holding);
            }
        }
    }

    private void examine(Holding holding) {
        holding.pieces = new BitSet(0);
        set(holding, State.CHECKING);
        runAlone(holding, holding.content.size(), store -> store.examine(holding.content), result -> {
            holding.pieces = result.pieces();
            holding.uploadedBytes = result.uploadedBytes();
            set(holding, result.pieces().cardinality() == holding.content.pieces() ? State.WHOLE : State.PARTIAL);
        });
    }

    /** The result is ignored if the state has changed meanwhile. */
    private <T> void runAlone(Holding holding, long bytes, Function<ContentStore, T> work, Consumer<T> done) {
        int generation = holding.generation;
        disk.runAlone(holding, bytes, work, result -> {
            if (holding.generation == generation) {
                result.ifPresentOrElse(done, () -> unfinished.set(holding.index));
            }
        });
    }

    private void set(Holding holding, State state) {
        account(holding, -1);
        holding.state = state;
        account(holding, 1);
        holding.generation++;
        holding.fetching = new BitSet(0);
        holding.begun.clear();
        holding.refusal = null;
        holding.uploadHashes = null;
        if (state == State.ABSENT || state == State.WHOLE) {
            holding.pieces = new BitSet(0);
            holding.uploadedBytes = 0;
        }
        changed.set(holding.index);
    }

    private void account(Holding holding, int sign) {
        long bytes = holding.isKept() ? sign * holding.content.size() : 0;
        usedBytes += bytes;
        if (holding.owner != null) {
            usedByOwner.merge(holding.owner, bytes, Long::sum);
        }
    }
}
