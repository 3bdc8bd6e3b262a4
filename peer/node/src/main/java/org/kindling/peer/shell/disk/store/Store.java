package org.kindling.peer.shell.disk.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.peer.shell.disk.blocks.FirstFreezing;
import org.kindling.peer.shell.disk.index.DiskIndex;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.peer.shell.disk.log.WriteFaults;
import org.kindling.peer.shell.disk.snapshot.FetchedFiles;
import org.kindling.peer.shell.disk.snapshot.LongReplay;
import org.kindling.peer.shell.disk.snapshot.SnapshotStore;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Transaction;

/**
 * The persistent data of one peer: its ledger, and what else it must not forget.
 *
 * <p>One thread persists and closes; the {@link #archive()} and the {@link #index()} may be read from any thread.
 */
public final class Store implements Closeable {
    /** The latest version of the rules that release 0.4 knows. */
    private static final int EARLIER_RULES = 3;

    private final NetworkSpec spec;
    private final BlockLog blocks;
    private final OwnLog own;
    private final SmallFile addressBook;
    private final SmallFile dropped;
    private final SmallFile proposals;
    private final SnapshotStore snapshotStore;
    private final FetchedFiles baseFiles;
    private final DiskIndex index;
    private final ObsoleteTransactions obsolete = new ObsoleteTransactions();
    private final Consumer<DiskReport> reports;
    /** As it was found at the start, until the peer has taken it. */
    private Optional<FetchedSnapshot> base = Optional.empty();
    /** Whether release 0.4 knows the spec but not the blocks, and so would show and export a wrong ledger. */
    private boolean isUpgraded;

    private Store(
            NetworkSpec spec,
            BlockLog blocks,
            OwnLog own,
            SmallFile addressBook,
            SnapshotStore snapshotStore,
            FetchedFiles baseFiles,
            DiskIndex index,
            Consumer<DiskReport> reports) {
        this.spec = spec;
        this.blocks = blocks;
        this.own = own;
        this.addressBook = addressBook;
        this.dropped = new SmallFile(addressBook.path().resolveSibling(DirectoryInventory.DROPPED), reports);
        this.proposals = new SmallFile(addressBook.path().resolveSibling(DirectoryInventory.PROPOSALS), reports);
        this.snapshotStore = snapshotStore;
        this.baseFiles = baseFiles;
        this.index = index;
        this.reports = reports;
    }

    /** Dependencies of a store. */
    record World(LogFile.Opener opener, Executor background, Consumer<DiskReport> reports) {}

    static Store open(Path directory, NetworkSpec spec, World world) throws IOException {
        Consumer<DiskReport> reports = world.reports();
        List<Closeable> opened = new ArrayList<>();
        try {
            OwnLog own = OwnLog.open(directory.resolve(DirectoryInventory.OWN), spec.id(), world.opener(), reports);
            opened.add(own);
            Optional<Checkpoint> lastFinal = own.lastFinal().map(LastFinal::checkpoint);
            FetchedFiles baseFiles =
                    new FetchedFiles(directory.resolve(DirectoryInventory.SNAPSHOTS), spec.id(), reports);
            Optional<FetchedSnapshot> base = baseFiles.read();
            BlockLog blocks = BlockLog.open(
                    directory.resolve(DirectoryInventory.BLOCKS),
                    spec.id(),
                    world.opener(),
                    reports,
                    new FirstFreezing(
                            spec, lastFinal, base.map(found -> found.header().id()), reports));
            opened.add(blocks);
            SnapshotStore snapshotStore = new SnapshotStore(
                    directory.resolve(DirectoryInventory.SNAPSHOTS), spec.id(), world.background(), reports);
            DiskIndex index = new DiskIndex(
                    directory.resolve("index"),
                    blocks,
                    spec,
                    reports,
                    new DiskIndex.Environment(InstantSource.system(), world.background()));
            opened.add(index);
            SmallFile addressBook = new SmallFile(directory.resolve(DirectoryInventory.ADDRESSES), reports);
            Store store = new Store(spec, blocks, own, addressBook, snapshotStore, baseFiles, index, reports);
            store.base = base.filter(
                    found -> blocks.frozenHeightBelow(found.header().id()).isEmpty());
            if (store.base.isEmpty()) {
                baseFiles.delete();
            }
            return store;
        } catch (IOException | RuntimeException e) {
            closeAll(opened, e);
            throw e;
        }
    }

    /** Reads the data of the previous run; must be called before anything is written. */
    public StoredState storedState() throws IOException {
        Optional<Snapshot> snapshot = new LongReplay(spec, blocks, snapshotStore, reports)
                .run(snapshotStore.newest(blocks.headers(), blocks.frozen()));
        List<Transaction> transactions = own.transactions();
        snapshot.ifPresent(newest -> obsolete.note(newest, transactions));
        List<DroppedTransaction> droppedBefore =
                dropped.read(DroppedFile::decode).orElse(List.of());
        obsolete.dropped(droppedBefore);
        Optional<FetchedSnapshot> found = base;
        base = Optional.empty();
        found.map(FetchedSnapshot::header).ifPresent(this::noteRules);
        blocks.headers().forEach(this::noteRules);
        return new StoredState(
                blocks.headers(),
                snapshot,
                transactions,
                addressBook.read(AddressBookFile::decode).orElseGet(SavedAddressBook::nothing),
                own.sequence(),
                own.lastSigned(),
                own.lastFinal(),
                own.takeCertificates(),
                StoredState.Signatures.ON_DISK,
                droppedBefore,
                proposals.read(ProposalsFile::decode).orElse(List.of()),
                found);
    }

    /** All persisted blocks. */
    public Archive archive() {
        return blocks;
    }

    /** Locations of transactions and histories of addresses; call {@link Index#follow} with each new tip. */
    public Index index() {
        return index;
    }

    /**
     * Writes all entries. Once this returns they survive a power cut, except the address book, whose write may fail on
     * a full disk, and a snapshot, which is written on another thread; nothing relies on either.
     *
     * @throws IOException if none of the entries can be relied upon: the disk is full, or a log has stopped for good
     */
    public void persist(List<StoredEntry> entries) throws IOException {
        persistAll(List.of(entries));
    }

    /** As {@link #persist} for many lists at once, with one sync of each log for all of them. */
    public void persistAll(List<List<StoredEntry>> groups) throws IOException {
        Batch batch = new Batch();
        for (List<StoredEntry> entries : groups) {
            entries.forEach(entry -> entry.<Batch>fold(batch));
        }
        batch.blocks.forEach(block -> noteRules(block.header()));
        if (batch.base != null) {
            noteRules(batch.base.header());
        }
        if (isUpgraded) {
            own.markLaterRules();
        }
        if (batch.base != null) {
            baseFiles.write(batch.base);
        }
        blocks.append(batch.blocks);
        for (FrozenPage page : batch.pages) {
            blocks.freeze(page);
        }
        own.append(batch.transactions, batch.sequence, batch.signed, batch.finals);
        if (batch.dropped != null) {
            obsolete.dropped(batch.dropped);
            dropped.write(DroppedFile.encode(batch.dropped));
        }
        if (batch.proposals != null) {
            proposals.write(ProposalsFile.encode(batch.proposals));
        }
        if (batch.book != null) {
            write(batch.book);
        }
        if (batch.snapshot != null) {
            snapshotStore.write(batch.snapshot.snapshot());
            obsolete.forget(batch.snapshot, own);
        }
        obsolete.proceed(own);
    }

    private void noteRules(BlockHeader header) {
        isUpgraded |= spec.firstRules().version() <= EARLIER_RULES && header.version() > EARLIER_RULES;
    }

    /** Why {@link #persistAll} failed. */
    public StorageFault faultOf(Exception failure) {
        return WriteFaults.of(failure, addressBook.path().resolveSibling(""));
    }

    private void write(SavedAddressBook book) {
        try {
            addressBook.write(AddressBookFile.encode(book));
        } catch (IOException e) {
            reports.accept(new DiskReport(
                    DiskReport.Kind.WRITE_FAILED,
                    addressBook.path(),
                    "the address book could not be written, so the previous one stays: " + e.getMessage()));
        }
    }

    /** Writes the pending snapshot and closes all files. */
    @Override
    public void close() throws IOException {
        snapshotStore.writePending();
        closeAll(List.of(index, own, blocks));
    }

    /** Closes the files without writing what is pending or marking anything as cleanly closed. */
    public void abandon() throws IOException {
        snapshotStore.dropPending();
        closeAll(List.of(index::abandon, own, blocks));
    }

    private static void closeAll(List<Closeable> files) throws IOException {
        IOException failures = new IOException("failures");
        closeAll(files, failures);
        if (failures.getSuppressed().length > 0) {
            Throwable first = failures.getSuppressed()[0];
            throw new IOException("not all files could be closed: " + first.getMessage(), first);
        }
    }

    private static void closeAll(List<Closeable> files, Exception failure) {
        for (Closeable file : files) {
            try {
                file.close();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /** Sorts entries by the file they go to. */
    private static final class Batch implements StoredEntry.Cases<Batch> {
        private final List<Block> blocks = new ArrayList<>();
        private final List<Transaction> transactions = new ArrayList<>();
        private long sequence;
        private LastSigned signed = LastSigned.NOTHING;
        private final List<LastFinal> finals = new ArrayList<>();
        private @Nullable SavedAddressBook book;
        private @Nullable List<DroppedTransaction> dropped;
        private @Nullable List<RuleChange> proposals;
        private StoredEntry.@Nullable StateSnapshot snapshot;
        private @Nullable FetchedSnapshot base;
        private final List<FrozenPage> pages = new ArrayList<>();

        @Override
        public Batch checkedBlock(StoredEntry.CheckedBlock entry) {
            blocks.add(entry.block());
            return this;
        }

        @Override
        public Batch ownTransaction(StoredEntry.OwnTransaction entry) {
            transactions.add(entry.transaction());
            return this;
        }

        @Override
        public Batch dropped(StoredEntry.Dropped entry) {
            dropped = entry.transactions();
            return this;
        }

        @Override
        public Batch proposals(StoredEntry.Proposals entry) {
            proposals = entry.changes();
            return this;
        }

        @Override
        public Batch recordSequence(StoredEntry.RecordSequence entry) {
            sequence = Math.max(sequence, entry.sequence());
            return this;
        }

        @Override
        public Batch addressBook(StoredEntry.AddressBook entry) {
            book = entry.book();
            return this;
        }

        @Override
        public Batch stateSnapshot(StoredEntry.StateSnapshot entry) {
            snapshot = entry;
            return this;
        }

        @Override
        public Batch base(StoredEntry.Fetched entry) {
            base = entry.base();
            return this;
        }

        @Override
        public Batch validatorSigned(StoredEntry.ValidatorSigned entry) {
            signed = entry.signed();
            return this;
        }

        @Override
        public Batch finalCheckpoint(StoredEntry.FinalCheckpoint entry) {
            finals.add(entry.last());
            return this;
        }

        @Override
        public Batch oldBlocks(StoredEntry.OldBlocks entry) {
            pages.add(entry.page());
            return this;
        }
    }
}
