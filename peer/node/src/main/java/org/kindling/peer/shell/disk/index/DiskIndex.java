package org.kindling.peer.shell.disk.index;

import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.core.chain.state.VoteRewards;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.HistoryFilter;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.peer.shell.disk.HistoryPage;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.Location;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * The {@link Index} in files beside the block log.
 *
 * <p>Its files are never trusted: every answer is checked against the block log. If they look wrong in any path (no
 * clean mark, another checksum, an exception while in use, an answer that the block log contradicts), they are deleted
 * and the chain is indexed again from its beginning. Until that is done, answers may be incomplete, but never wrong.
 *
 * <p>After repeated failures, such as on a full disk, the next attempt waits, each time twice as long.
 *
 * <p>Only an existing block contradicts an answer; a block missing through damage does not.
 *
 * <p>Thread-safe; calls run one at a time.
 */
public final class DiskIndex extends Index {
    /** This many rebuilds start at once; after more there must be another cause, such as a full disk. */
    private static final int QUICK_REBUILDS_MAX = 2;

    private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** Without a failure for this long, earlier ones no longer count. */
    private static final Duration FAILURE_MEMORY = Duration.ofHours(1);

    /** Each may cost reading a block. */
    private static final int SKIPPED_LINES_MAX = 200;

    /** Lines of an address that are looked up at once. Rationale: one takes as long as a hundred. */
    private static final int EXCERPT_LINES = 64;

    private final Path directory;
    private final BlockLog blocks;
    private final IndexedBlocks indexed;
    private final NetworkSpec spec;
    private final Amount reward;
    private final VoteRewards votes;
    private final CleanShutdownMark mark;
    private final IndexPath path;
    private final Consumer<DiskReport> reports;
    private final InstantSource clock;
    private final Executor readers;
    private CleanShutdownMark.Reach reach = CleanShutdownMark.Reach.NOTHING;
    private @Nullable IndexTables tables;
    private @Nullable ValidatorSteps steps;

    /** Height up to which frozen blocks are on the followed chain, as far as it is known. */
    private long frozenMax = Long.MAX_VALUE;

    private int rebuilds;
    private Instant lastRebuild = Instant.EPOCH;
    private Duration pause = Duration.ZERO;
    private boolean isClosed;
    private volatile IndexProgress progress = IndexProgress.following(Height.GENESIS);

    /**
     * What an index needs of the process.
     *
     * @param readers reads blocks ahead while the index catches up
     */
    public record Environment(InstantSource clock, Executor readers) {}

    public DiskIndex(
            Path directory, BlockLog blocks, NetworkSpec spec, Consumer<DiskReport> reports, Environment environment)
            throws IOException {
        PrivateFiles.createDirectory(directory);
        this.directory = directory;
        this.blocks = blocks;
        this.indexed = new IndexedBlocks(blocks, this::idAt);
        this.spec = spec;
        this.reward = spec.blockReward();
        this.votes = new VoteRewards(spec);
        this.reports = reports;
        this.clock = environment.clock();
        this.readers = environment.readers();
        this.path = new IndexPath(blocks::entry);
        Path markPath = directory.resolveSibling(directory.getFileName() + ".clean");
        this.mark = new CleanShutdownMark(markPath, IndexTables.files(directory), reports);
        boolean wasMarked = mark.exists();
        Optional<CleanShutdownMark.Reach> clean = mark.take();
        if (clean.isPresent()) {
            resume(clean.get());
        } else if (mark.isOfOtherVersion()) {
            rebuild(DiskReport.Kind.MADE_AGAIN, "another release wrote it in a different format");
        } else if (IndexTables.files(directory).stream().anyMatch(Files::exists)) {
            DiskReport.Kind kind = wasMarked ? DiskReport.Kind.REBUILT : DiskReport.Kind.MADE_AGAIN;
            rebuild(kind, wasMarked ? "its files have changed since it was closed" : "the previous run ended suddenly");
        }
    }

    private void resume(CleanShutdownMark.Reach marked) {
        boolean fits = ask(opened -> opened.blockAt(marked.height())
                                .filter(marked.block()::equals)
                                .isPresent()
                        || marked.height() == 0)
                .orElse(false);
        if (fits) {
            reach = marked;
            progress = IndexProgress.following(height());
        } else {
            rebuild("it does not end with the expected block");
        }
    }

    @Override
    public synchronized Height height() {
        return new Height(reach.height());
    }

    @Override
    public synchronized Optional<Hash> lastBlock() {
        return reach.height() == 0 ? Optional.empty() : Optional.of(reach.block());
    }

    @Override
    public IndexProgress progress() {
        return progress;
    }

    @Override
    public synchronized boolean follow(Hash tip, int max) {
        boolean isThere = reach.block().equals(tip)
                || ask(opened -> move(opened, tip, max)).orElse(false);
        progress = isThere ? IndexProgress.following(height()) : progress.at(height());
        return isThere;
    }

    private boolean move(IndexTables opened, Hash tip, int max) {
        if (reach.height() < blocks.frozen().height()) {
            blocks.frozenHeightBelow(tip).ifPresent(height -> frozenMax = height);
        }
        int left = max - addFrozen(opened, max);
        if (left == 0 || isBelowFrozenEnd() || !path.isFound(tip, reach.height(), opened::blockAt)) {
            return false;
        }
        if (reach.height() > path.fork()) {
            long end = Math.max(path.fork(), reach.height() - left);
            left -= Math.toIntExact(reach.height() - end);
            removeAbove(opened, end);
        }
        addOnPath(opened, left);
        return reach.block().equals(tip);
    }

    /** @return the number of added blocks */
    private int addFrozen(IndexTables opened, int max) {
        int added = 0;
        try (ReadAhead<Long> reader = new ReadAhead<>(blocks::frozenBlockToIndex, readers)) {
            for (; added < max && isBelowFrozenEnd(); added++) {
                long height = reach.height() + 1;
                boolean isLast = added + 1 == max || height == blocks.frozen().height();
                Optional<Block> block = reader.read(height, isLast ? Optional.empty() : Optional.of(height + 1));
                if (block.isEmpty()) {
                    break;
                }
                path.forget();
                addBlock(opened, block.get());
            }
        }
        return added;
    }

    private void addOnPath(IndexTables opened, int max) {
        try (ReadAhead<Hash> reader = new ReadAhead<>(blocks::writtenBlock, readers)) {
            for (int left = max; left > 0 && path.next().isPresent(); left--) {
                Optional<Block> block = reader.read(path.next().get(), left == 1 ? Optional.empty() : path.afterNext());
                if (block.isEmpty()) {
                    path.forget();
                    return;
                }
                addBlock(opened, block.get());
                path.advance();
            }
        }
    }

    /** Whether the next block to add is frozen, so that no search for the path to it is needed. */
    private boolean isBelowFrozenEnd() {
        FrozenChain frozen = blocks.frozen();
        return reach.height() < Math.min(frozen.height(), frozenMax)
                && (reach.height() == 0
                        || frozen.id(reach.height())
                                .filter(reach.block()::equals)
                                .isPresent());
    }

    private void addBlock(IndexTables opened, Block block) {
        int index = 0;
        for (Transaction transaction : block.transactions()) {
            ChainPosition position = new ChainPosition(block.height(), index++);
            PlaceKeys.forEach(transaction, key -> opened.addPlace(key, position));
            Optional<PaymentReference> reference = PaymentReference.in(transaction);
            if (reference.isPresent()) {
                opened.addReference(reference.get().payment(), transaction.sender(), position);
            }
        }
        HistoryLines.forEachPosition(block, reward, votes.of(block), opened::addLine);
        opened.topics().add(spec, block);
        opened.putBlock(block.height().value(), block.id());
        new HistoryNodes(opened).added(block.header());
        steps(opened).ifPresent(known -> known.added(block));
        reach = new CleanShutdownMark.Reach(block.height().value(), block.id());
    }

    /** Empty in a network without validators. */
    private Optional<ValidatorSteps> steps(IndexTables opened) {
        if (steps == null && spec.voting().isOn()) {
            steps = new ValidatorSteps(spec, opened, blocks::writtenBlock);
        }
        return Optional.ofNullable(steps);
    }

    private static Optional<Hash> document(Transaction transaction) {
        return Payloads.document(transaction.body().payload());
    }

    private void removeAbove(IndexTables opened, long height) {
        steps(opened).ifPresent(known -> known.removeAbove(height));
        opened.removePositions(height + 1);
        while (reach.height() > height) {
            Optional<Block> block = blocks.block(reach.block(), reach.height());
            if (block.isEmpty()) {
                removeForgotten(opened);
                return;
            }
            removeReferences(opened, block.get());
            removeLast(opened);
        }
    }

    /** Removes all blocks down to the fork without reading them: the pages of another branch have replaced them. */
    private void removeForgotten(IndexTables opened) {
        opened.removePositions(path.fork() + 1);
        opened.removeReferences(path.fork() + 1);
        steps(opened).ifPresent(known -> known.removeAbove(path.fork()));
        while (reach.height() > path.fork()) {
            removeLast(opened);
        }
    }

    private static void removeReferences(IndexTables opened, Block block) {
        int index = 0;
        for (Transaction transaction : block.transactions()) {
            ChainPosition position = new ChainPosition(block.height(), index++);
            PaymentReference.in(transaction)
                    .ifPresent(found -> opened.removeReference(found.payment(), transaction.sender(), position));
        }
    }

    private void removeLast(IndexTables opened) {
        opened.removeBlock(reach.height());
        indexed.forget();
        long below = reach.height() - 1;
        reach = below == 0
                ? CleanShutdownMark.Reach.NOTHING
                : new CleanShutdownMark.Reach(below, opened.blockAt(below).orElseThrow());
    }

    @Override
    public synchronized Optional<Location> transaction(Hash id) {
        return find(IndexTables.key(id), transaction -> transaction.id().equals(id), Integer.MAX_VALUE).stream()
                .findFirst();
    }

    @Override
    public synchronized List<Location> notarisations(Hash document, int max) {
        return find(
                IndexTables.key(document), transaction -> document(transaction).equals(Optional.of(document)), max);
    }

    @Override
    public synchronized Optional<Location> withNonce(Address sender, long nonce) {
        return find(
                        PlaceKeys.ofNonce(sender, nonce),
                        transaction -> transaction.body().nonce() == nonce
                                && transaction.sender().equals(sender),
                        1)
                .stream()
                .findFirst();
    }

    @Override
    public synchronized List<Location> withMark(Address account, Hash mark) {
        return find(
                PlaceKeys.ofMark(account, mark),
                transaction -> MarkUse.names(transaction, account, mark),
                Integer.MAX_VALUE);
    }

    /** Oldest first. */
    private List<Location> find(long key, Predicate<Transaction> isMeant, int max) {
        List<ChainPosition> places = ask(opened -> opened.places(key)).orElse(List.of());
        List<Location> found = new ArrayList<>();
        for (int i = places.size() - 1; i >= 0 && found.size() < max; i--) {
            ChainPosition position = places.get(i);
            Optional<Optional<Location>> read = location(position);
            Optional<Location> there = read.flatMap(Function.identity());
            if (there.map(Location::transaction).filter(isMeant).isPresent()) {
                found.add(there.get());
            } else if (read.isPresent()
                    && there.filter(other -> PlaceKeys.include(other.transaction(), key))
                            .isEmpty()) {
                contradicted(position, "it contained a wrong position of a transaction");
                return List.of();
            }
        }
        return List.copyOf(found);
    }

    /** Rebuilds the index, unless the block is at fault: a part alone is not checked against the transaction root. */
    private void contradicted(ChainPosition position, String why) {
        if (indexed.whole(position.height()).isPresent()) {
            rebuild(why);
        }
    }

    /** Empty if the block cannot be read; an empty location if it has no transaction there. */
    private Optional<Optional<Location>> location(ChainPosition position) {
        return indexed.part(position.height(), block -> location(block, position));
    }

    private static Optional<Location> location(BlockBytes block, ChainPosition position) throws MalformedException {
        return position.index() < block.header().transactionCount()
                ? Optional.of(new Location(position, block.header().id(), block.transaction(position.index())))
                : Optional.empty();
    }

    @Override
    public synchronized Optional<Inclusion> inclusion(ChainPosition position, Height last) {
        if (position.height().isAbove(last) || last.value() - 1 > reach.height()) {
            return Optional.empty();
        }
        Optional<List<Hash>> history = position.height().equals(last)
                ? Optional.of(List.of())
                : ask(opened -> new HistoryNodes(opened).path(position.height().value(), last.value()));
        return history.flatMap(
                siblings -> indexed.part(position.height(), block -> Inclusion.of(block, position.index(), siblings)));
    }

    @Override
    public synchronized List<ValidatorStep> steps(Slot since) {
        return ask(opened -> steps(opened).map(known -> known.since(since)).orElse(List.of()))
                .orElse(List.of());
    }

    @Override
    public synchronized boolean contains(Height height, Hash block) {
        return height.isGenesis()
                || ask(opened -> opened.blockAt(height.value()).equals(Optional.of(block)))
                        .orElse(false);
    }

    @Override
    public synchronized Optional<Block> block(Height height) {
        return indexed.whole(height);
    }

    @Override
    public synchronized Optional<BlockHeader> header(Height height) {
        return indexed.part(height, BlockBytes::header);
    }

    @Override
    public synchronized Optional<Excerpt> excerpt(Height height, Set<Address> addresses) {
        ChainPosition first = new ChainPosition(height, 0);
        ChainPosition end = new ChainPosition(height.next(), 0);
        Set<ChainPosition> positions = new TreeSet<>();
        for (Address address : addresses) {
            ask(opened -> opened.linesFrom(address, first, end, Integer.MAX_VALUE))
                    .ifPresent(positions::addAll);
        }
        return excerptAt(height, positions);
    }

    @Override
    public synchronized List<Excerpt> excerpts(Height from, Set<Address> addresses) {
        NavigableMap<Height, Set<ChainPosition>> found = new TreeMap<>();
        Height incomplete = height().next();
        for (Address address : addresses) {
            List<ChainPosition> lines = ask(opened ->
                            opened.linesFrom(address, new ChainPosition(from, 0), ChainPosition.END, EXCERPT_LINES))
                    .orElse(List.of());
            lines.forEach(line ->
                    found.computeIfAbsent(line.height(), any -> new TreeSet<>()).add(line));
            if (lines.size() == EXCERPT_LINES
                    && incomplete.isAbove(lines.get(EXCERPT_LINES - 1).height())) {
                incomplete = lines.get(EXCERPT_LINES - 1).height();
            }
        }
        if (!found.isEmpty() && found.firstKey().equals(incomplete)) {
            return excerpt(incomplete, addresses).stream().toList();
        }
        return found.headMap(incomplete).entrySet().stream()
                .map(block -> excerptAt(block.getKey(), block.getValue()))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    private Optional<Excerpt> excerptAt(Height height, Set<ChainPosition> positions) {
        return indexed.part(height, block -> {
            List<Location> found = new ArrayList<>();
            for (ChainPosition position : positions) {
                location(block, position).ifPresent(found::add);
            }
            return new Excerpt(block.header(), found);
        });
    }

    @Override
    public synchronized Height nextWith(Address address, Height from) {
        List<Height> next = heightsWith(address, from, 1);
        return next.isEmpty() ? Height.of(Math.max(from.value(), reach.height() + 1)) : next.get(0);
    }

    @Override
    public synchronized List<Height> heightsWith(Address address, Height from, int max) {
        ChainPosition first = new ChainPosition(from, 0);
        return ask(opened -> opened.linesFrom(address, first, ChainPosition.END, max)).orElse(List.of()).stream()
                .map(ChainPosition::height)
                .distinct()
                .toList();
    }

    @Override
    public synchronized Optional<String> reference(Hash payment, Address sender) {
        Optional<ChainPosition> place =
                ask(opened -> opened.reference(payment, sender)).flatMap(Function.identity());
        Optional<Optional<Location>> read = place.flatMap(this::location);
        if (read.isEmpty()) {
            return Optional.empty();
        }
        Optional<PaymentReference> found = read.get()
                .map(Location::transaction)
                .filter(transaction -> transaction.sender().equals(sender))
                .flatMap(PaymentReference::in)
                .filter(reference -> reference.payment().equals(payment));
        if (found.isEmpty()) {
            contradicted(place.orElseThrow(), "it contained a wrong position of a reference");
        }
        return found.map(PaymentReference::text);
    }

    private HistoryLine withReference(HistoryLine line) {
        return line.transaction()
                .flatMap(payment -> PaymentReference.within(payment)
                        .or(() -> Payloads.isTransfer(payment)
                                ? reference(payment.id(), payment.sender())
                                : Optional.empty()))
                .map(line::withReference)
                .orElse(line);
    }

    @Override
    public synchronized List<HistoryLine> history(Address address, int max, ChainPosition before) {
        return page(address, HistoryFilter.ALL, max, before, false).lines();
    }

    @Override
    public synchronized HistoryPage page(
            Address address, HistoryFilter filter, int count, ChainPosition before, boolean endsWithBlock) {
        ChainPosition start = startBelow(before, filter.until());
        indexed.takeUnreadable(); // the search needs no particular block
        HistoryPage bare = pageBelow(start, address, filter, count, endsWithBlock);
        // Afterwards, so that references in other blocks do not make the page read its own ones again.
        List<HistoryLine> lines = bare.lines().stream().map(this::withReference).toList();
        return new HistoryPage(height(), lines, bare.next());
    }

    private HistoryPage pageBelow(
            ChainPosition before, Address address, HistoryFilter filter, int count, boolean endsWithBlock) {
        List<HistoryLine> selected = new ArrayList<>();
        ChainPosition last = before;
        int skipped = 0;
        List<ChainPosition> named;
        do {
            ChainPosition start = last;
            named = ask(opened -> opened.linesBefore(address, start, count + 1)).orElse(List.of());
            for (ChainPosition position : named) {
                boolean isFull = selected.size() >= count || skipped >= SKIPPED_LINES_MAX;
                if (isFull && !(endsWithBlock && position.height().equals(last.height()))) {
                    return new HistoryPage(height(), selected, Optional.of(last));
                }
                Optional<List<HistoryLines.Line>> there = linesAt(position);
                Optional<HistoryLine> line = there.flatMap(lines -> lineOf(address, lines));
                if (line.isEmpty() && there.isPresent() && !hasKey(there.get(), address)) {
                    contradicted(position, "it contained a wrong line of an address's history");
                    return new HistoryPage(height(), List.of(), Optional.empty());
                }
                if (line.isPresent() && line.get().time().isBefore(filter.since())) {
                    return new HistoryPage(height(), selected, Optional.empty());
                }
                if (line.isPresent() && filter.selects(line.get())) {
                    selected.add(line.get());
                } else {
                    skipped++;
                }
                last = position;
            }
        } while (named.size() > count);
        return new HistoryPage(height(), selected, Optional.empty());
    }

    /**
     * The given position, or a lower one if all blocks in between are later than this time.
     *
     * <p>Block times increase with the height, so a binary search finds it. It begins at the top, where each page
     * but the first ends it. If it meets a damaged block, the filter skips the lines one by one instead.
     */
    private ChainPosition startBelow(ChainPosition before, Instant until) {
        if (until.equals(Instant.MAX)) {
            return before;
        }
        long low = 1;
        long high = Math.min(before.height().value(), reach.height()) + 1;
        for (long middle = high - 1; low < high; middle = (low + high) >>> 1) {
            Optional<BlockHeader> header = header(Height.of(middle));
            if (header.isEmpty()) {
                return before;
            }
            if (Instant.ofEpochMilli(header.get().timeMillis()).isAfter(until)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        ChainPosition firstLater = new ChainPosition(Height.of(low), 0);
        return firstLater.compareTo(before) < 0 ? firstLater : before;
    }

    @Override
    public synchronized Optional<Height> takeUnreadable() {
        return indexed.takeUnreadable();
    }

    /** Empty unless this final block is indexed. */
    public synchronized <T> Optional<T> topics(Height height, Hash block, Function<FinalTopics, T> query) {
        return contains(height, block)
                ? ask(opened -> query.apply(new FinalTopics(opened.topics(), indexed, spec, height)))
                : Optional.empty();
    }

    private Optional<Hash> idAt(Height height) {
        return ask(opened -> opened.blockAt(height.value())).flatMap(Function.identity());
    }

    /** The lines of all addresses at a position; empty if the block cannot be read. */
    private Optional<List<HistoryLines.Line>> linesAt(ChainPosition position) {
        return indexed.part(
                position.height(),
                block -> HistoryLines.at(block, position.index(), reward, it -> votes.of(it.header(), it.votes())));
    }

    private static Optional<HistoryLine> lineOf(Address address, List<HistoryLines.Line> lines) {
        for (HistoryLines.Line line : lines) {
            if (line.address().equals(address)) {
                return Optional.of(line.entry());
            }
        }
        return Optional.empty();
    }

    /** Whether the index names these lines for another address with the same key. */
    private static boolean hasKey(List<HistoryLines.Line> lines, Address address) {
        return lines.stream().anyMatch(line -> IndexTables.key(line.address()) == IndexTables.key(address));
    }

    private <T> Optional<T> ask(Function<IndexTables, T> question) {
        if (isClosed || isPausing()) {
            return Optional.empty();
        }
        try {
            IndexTables opened = tables == null ? open() : tables;
            tables = opened;
            return Optional.of(question.apply(opened));
        } catch (RuntimeException | AssertionError | IOError e) {
            rebuild("it failed: " + firstCause(e));
            return Optional.empty();
        }
    }

    /** MapDB wraps the error of the operating system, such as "No space left on device". */
    private static Throwable firstCause(Throwable failure) {
        Throwable first = failure;
        while (first.getCause() != null) {
            first = first.getCause();
        }
        return first;
    }

    private IndexTables open() {
        try {
            PrivateFiles.createDirectory(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return IndexTables.open(directory);
    }

    /** A wait longer than the pause means that the clock was set back, and ends it. */
    private boolean isPausing() {
        Duration left = Duration.between(clock.instant(), lastRebuild.plus(pause));
        return left.compareTo(Duration.ZERO) > 0 && left.compareTo(pause) <= 0;
    }

    private void rebuild(String why) {
        rebuild(DiskReport.Kind.REBUILT, why);
    }

    private void rebuild(DiskReport.Kind kind, String why) {
        Instant now = clock.instant();
        rebuilds = lastRebuild.plus(FAILURE_MEMORY).isBefore(now) ? 1 : rebuilds + 1;
        lastRebuild = now;
        closeTables(IndexTables::abandon);
        reach = CleanShutdownMark.Reach.NOTHING;
        path.forget();
        String cause = why;
        boolean isDeleted = true;
        try {
            IndexTables.delete(directory);
        } catch (IOException e) {
            isDeleted = false;
            cause = why + ", and its files cannot be deleted: " + e;
        }
        if (isDeleted && rebuilds <= QUICK_REBUILDS_MAX) {
            pause = Duration.ZERO;
            progress = IndexProgress.rebuilding(cause);
            reports.accept(new DiskReport(kind, directory, cause + "; it is rebuilt from the block log"));
        } else {
            pause = pauseAfter(rebuilds);
            progress = IndexProgress.failed(cause, now.plus(pause));
            reports.accept(new DiskReport(
                    DiskReport.Kind.REBUILT, directory, cause + "; it is rebuilt from the block log after a pause"));
        }
    }

    private static Duration pauseAfter(int rebuilds) {
        Duration pause = PAUSE_MIN;
        for (int i = QUICK_REBUILDS_MAX + 1; i < rebuilds && pause.compareTo(PAUSE_MAX) < 0; i++) {
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX;
    }

    /** @return whether the files were closed without an error */
    private boolean closeTables(Consumer<IndexTables> closing) {
        IndexTables opened = tables;
        tables = null;
        steps = null;
        indexed.forget();
        if (opened == null) {
            return false;
        }
        try {
            closing.accept(opened);
            return true;
        } catch (RuntimeException | AssertionError | IOError e) {
            reports.accept(
                    new DiskReport(DiskReport.Kind.WRITE_FAILED, directory, "the index could not be closed: " + e));
            return false;
        }
    }

    /** Closes the files without marking them as clean: the next start rebuilds them. */
    public synchronized void abandon() {
        closeTables(IndexTables::abandon);
        isClosed = true;
    }

    /**
     * Closes the files and marks them as clean; if the mark cannot be written, that is reported, and the next start
     * rebuilds them.
     */
    @Override
    public synchronized void close() {
        ValidatorSteps followed = steps;
        boolean isWritten = closeTables(opened -> {
            try (opened) {
                Optional.ofNullable(followed).ifPresent(ValidatorSteps::save);
            }
        });
        if (isWritten && !isClosed) {
            try {
                mark.set(reach);
            } catch (IOException e) {
                reports.accept(new DiskReport(
                        DiskReport.Kind.WRITE_FAILED,
                        directory,
                        "the index could not be marked as clean, so the next start rebuilds it: " + e.getMessage()));
            }
        }
        isClosed = true;
    }
}
