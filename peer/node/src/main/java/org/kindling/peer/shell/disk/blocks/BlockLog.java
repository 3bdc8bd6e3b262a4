package org.kindling.peer.shell.disk.blocks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.FrameLog;
import org.kindling.peer.shell.disk.log.FrameScan;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.peer.shell.disk.log.LogOpening;
import org.kindling.protocol.CanonicalWriter;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.EncodedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerReader;

/**
 * All checked blocks, on every branch: the data from which everything else can be rebuilt.
 *
 * <p>One thread appends; any thread reads. Every read verifies the frame and the id again, so a corrupted block is
 * never returned: it is dropped, reported, and fetched from other peers like any missing block. A whole block is also
 * checked against its transaction root, except for the index and for a block to send, which the other peer checks.
 */
public final class BlockLog implements Archive, Closeable {
    private static final String FROZEN = "frozen";
    private static final String UNDECODABLE = "it cannot be decoded: ";

    private final FrameLog log;
    private final FrozenBlocks frozen;
    private final BlockPlaces places = new BlockPlaces();
    private final WrittenBlocks newest = new WrittenBlocks();

    private volatile List<BlockHeader> headers;
    private final Consumer<DiskReport> reports;

    private BlockLog(
            LogOpening.Opened<BlockHeader> opened,
            FrozenBlocks frozen,
            Optional<Hash> base,
            Consumer<DiskReport> reports) {
        this.log = opened.log();
        this.frozen = frozen;
        this.reports = reports;
        for (FrameScan.Found<BlockHeader> frame : opened.frames()) {
            places.add(frame.content(), frame.place());
        }
        this.headers = parentsFirst(
                opened.frames().stream().map(FrameScan.Found::content).toList(), base);
        Set<Hash> connected = headers.stream().map(BlockHeader::id).collect(Collectors.toSet());
        List<BlockHeader> orphans = opened.frames().stream()
                .map(FrameScan.Found::content)
                .filter(header -> !connected.contains(header.id()))
                .toList();
        orphans.forEach(header -> places.setAside(header.id()));
        reportLostAncestors(orphans);
    }

    /**
     * Rationale: damaged blocks are reported in bytes; the height tells an operator what that costs. Orphans that are
     * older than the newest whole branch are the rest of an abandoned one.
     */
    private void reportLostAncestors(List<BlockHeader> orphans) {
        long reached = greatest(headers, header -> header.height().value());
        long before = greatest(orphans, header -> header.height().value());
        if (reached < before
                && greatest(orphans, BlockHeader::timeMillis) >= greatest(headers, BlockHeader::timeMillis)) {
            report("the chain in it reached height " + before + " and now reaches " + reached
                    + ": blocks in between are gone; they are fetched from peers again");
        }
    }

    private static long greatest(List<BlockHeader> headers, ToLongFunction<BlockHeader> value) {
        return headers.stream().mapToLong(value).max().orElse(0);
    }

    /** Prepares the blocks that are not frozen for being read into memory. */
    public interface Preparation {
        void run(FrameLog log, FrozenBlocks frozen) throws IOException;

        /** The block of a snapshot, whose descendants need no further ancestors. */
        default Optional<Hash> base() {
            return Optional.empty();
        }
    }

    public static BlockLog open(
            Path path, NetworkId network, LogFile.Opener opener, Consumer<DiskReport> reports, Preparation preparation)
            throws IOException {
        LogOpening opening =
                new LogOpening(path, LogHeader.BLOCKS, network, LedgerReader.BLOCK_BYTES_MAX, opener, reports);
        Path directory = path.resolveSibling(FROZEN);
        AtomicReference<@Nullable FrozenBlocks> frozen = new AtomicReference<>();
        LogOpening.Opened<BlockHeader> opened = opening.open(LedgerReader::headerOfBlock, log -> {
            close(frozen.get());
            FrozenBlocks found = FrozenBlocks.open(directory, log, opener, reports);
            frozen.set(found);
            preparation.run(log, found);
            return found.readFrom();
        });
        FrozenBlocks found = Objects.requireNonNull(frozen.get());
        boolean isReadWhole =
                !opened.frames().isEmpty() && opened.frames().get(0).place().offset() < found.readFrom();
        if (isReadWhole) {
            found.discard();
        }
        return new BlockLog(opened, found, preparation.base(), reports);
    }

    private static void close(@Nullable FrozenBlocks frozen) throws IOException {
        if (frozen != null) {
            frozen.close();
        }
    }

    public Path path() {
        return log.path();
    }

    @Override
    public FrozenChain frozen() {
        return frozen;
    }

    @Override
    public List<Hash> damaged() {
        return List.copyOf(frozen.damaged());
    }

    /** Moves old blocks from memory to the {@link #frozen()} chain. */
    public void freeze(FrozenPage page) throws IOException {
        places.freeze(page, frozen);
        headers = List.of();
    }

    /**
     * The headers found at opening, in the order written, without those that lack an ancestor.
     *
     * <p>A child written before its parent, which was lost and fetched again, is listed after it.
     *
     * <p>Empty once a page has been frozen, because a long chain must not stay in memory.
     */
    public List<BlockHeader> headers() {
        return headers;
    }

    /** Appends the blocks that are not in the log yet and syncs once. */
    public void append(List<Block> blocks) throws IOException {
        Map<Hash, Block> fresh = new HashMap<>();
        List<Block> ordered = new ArrayList<>();
        for (Block block : blocks) {
            places.takeUp(block.id());
            if (!isStored(block) && fresh.put(block.id(), block) == null) {
                ordered.add(block);
            }
        }
        List<LogFrame.Place> written = log.append(ordered, BlockLog::content);
        ordered.forEach(newest::add);
        for (int i = 0; i < written.size(); i++) {
            BlockHeader header = ordered.get(i).header();
            long height = header.height().value();
            if (isFrozen(header.id(), height)) {
                frozen.move(height, written.get(i));
            } else {
                places.add(header, written.get(i));
            }
        }
    }

    private static LogFrame.Content content(Block block) {
        EncodedBlock encoded = EncodedBlock.of(block);
        int size = encoded.size();
        return new LogFrame.Content(
                size,
                (out, at) -> encoded.writeTo(new CanonicalWriter(out, at, size)).array());
    }

    private boolean isStored(Block block) {
        return places.of(block.id()).isPresent()
                || block.height().value() <= frozen.height()
                        && block(block.id()).isPresent();
    }

    @Override
    public Optional<Block> block(Hash id) {
        return entry(id).flatMap(entry -> read(id, entry, true));
    }

    @Override
    public Optional<Block> block(Hash id, long height) {
        return isFrozen(id, height) ? frozenBlock(height) : block(id);
    }

    private boolean isFrozen(Hash id, long height) {
        return frozen.id(height).filter(id::equals).isPresent();
    }

    /** Height of the newest frozen block on the branch that ends with this one; empty if the log lacks a part of it. */
    public Optional<Long> frozenHeightBelow(Hash tip) {
        Hash at = tip;
        for (Optional<BlockPlaces.Entry> entry = places.of(at); entry.isPresent(); entry = places.of(at)) {
            if (entry.get().height() == 1) {
                return Optional.of(0L);
            }
            at = entry.get().parent();
        }
        return frozen.height(at);
    }

    @Override
    public Optional<Block> blockToSend(Hash id) {
        return entry(id).flatMap(entry -> read(id, entry, false));
    }

    /** For the index. A block that was just written may come from memory, without a check of the file. */
    public Optional<Block> writtenBlock(Hash id) {
        return newest.find(id).or(() -> blockToSend(id));
    }

    /** The frozen block at this height; faster than by id. */
    public Optional<Block> frozenBlock(long height) {
        return frozenBlock(height, true);
    }

    /** As {@link #frozenBlock(long)}, but checked like a {@link #writtenBlock}: by checksum and id. */
    public Optional<Block> frozenBlockToIndex(long height) {
        return frozenBlock(height, false);
    }

    private Optional<Block> frozenBlock(long height, boolean isRootChecked) {
        return frozen.id(height)
                .flatMap(id ->
                        places.of(id).or(() -> frozenEntry(height)).flatMap(entry -> read(id, entry, isRootChecked)));
    }

    /** A block whose parts are decoded on demand; the checksum covers all of it. */
    public Optional<BlockBytes> bytes(Hash id, long height) {
        return places.of(id)
                .or(() -> isFrozen(id, height) ? frozenEntry(height) : entry(id))
                .flatMap(entry -> read(
                        id, entry, BlockBytes::of, block -> block.header().id().equals(id)));
    }

    /** Treats a block as damaged because a part of its {@link #bytes} is malformed. */
    public void drop(Hash id, MalformedException fault) {
        entry(id).ifPresent(entry -> drop(id, entry, UNDECODABLE + fault.getMessage()));
    }

    private Optional<Block> read(Hash id, BlockPlaces.Entry entry, boolean isRootChecked) {
        return read(
                id,
                entry,
                LedgerReader::block,
                block -> block.id().equals(id) && (!isRootChecked || block.hasTransactionRoot()));
    }

    private interface Decoder<T> {
        T decode(byte[] content) throws MalformedException;
    }

    private <T> Optional<T> read(Hash id, BlockPlaces.Entry entry, Decoder<T> decoder, Predicate<T> isWhole) {
        try {
            Optional<byte[]> content = log.read(entry.place());
            if (content.isEmpty()) {
                return drop(id, entry, "its checksum does not match");
            }
            T block = decoder.decode(content.get());
            return isWhole.test(block) ? Optional.of(block) : drop(id, entry, "its contents do not match its id");
        } catch (MalformedException e) {
            return drop(id, entry, UNDECODABLE + e.getMessage());
        } catch (IOException e) {
            report("block " + id.shortHex() + " could not be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    private <T> Optional<T> drop(Hash id, BlockPlaces.Entry entry, String why) {
        boolean isFrozen = entry.height() <= frozen.height();
        if (places.remove(id, entry) || isFrozen && frozen.damaged().add(id)) {
            report("block " + id.shortHex() + " at offset " + entry.place().offset()
                    + " is damaged"
                    + (isFrozen ? " and is fetched from another peer: " : " and must be fetched from a peer: ")
                    + why);
        }
        return Optional.empty();
    }

    private void report(String text) {
        reports.accept(new DiskReport(DiskReport.Kind.DAMAGE_SKIPPED, log.path(), text));
    }

    /** The position of this block, if it is in the log. */
    public Optional<BlockPlaces.Entry> entry(Hash id) {
        return places.of(id).or(() -> frozen.height(id).flatMap(this::frozenEntry));
    }

    private Optional<BlockPlaces.Entry> frozenEntry(long height) {
        Hash parent = frozen.id(height - 1).orElse(Hash.ZERO);
        return frozen.place(height).map(place -> new BlockPlaces.Entry(place, parent, height));
    }

    /** Number of blocks that are not frozen. */
    int size() {
        return places.all().size();
    }

    @Override
    public void close() throws IOException {
        log.close();
        frozen.close();
    }

    private List<BlockHeader> parentsFirst(List<BlockHeader> written, Optional<Hash> base) {
        List<BlockHeader> sorted = new ArrayList<>(written.size());
        Map<Hash, Boolean> known = new HashMap<>();
        Map<Hash, List<BlockHeader>> orphans = new HashMap<>();
        Deque<BlockHeader> ready = new ArrayDeque<>();
        for (BlockHeader header : written) {
            boolean hasParent = header.height().equals(Height.GENESIS.next())
                    || known.containsKey(header.parent())
                    || base.equals(Optional.of(header.parent()))
                    || frozen.id(header.height().value() - 1)
                            .filter(header.parent()::equals)
                            .isPresent();
            if (!hasParent) {
                orphans.computeIfAbsent(header.parent(), parent -> new ArrayList<>())
                        .add(header);
                continue;
            }
            ready.add(header);
            while (!ready.isEmpty()) {
                BlockHeader next = ready.remove();
                if (known.put(next.id(), true) == null) {
                    sorted.add(next);
                    List<BlockHeader> children = orphans.remove(next.id());
                    ready.addAll(children == null ? List.of() : children);
                }
            }
        }
        return List.copyOf(sorted);
    }
}
