package org.kindling.peer.lab.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.boundary.storage.StoredState.Signatures;
import org.kindling.peer.core.chain.body.MemoryFrozenChain;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/**
 * The disk of one simulated peer. It survives crashes of the peer, and a crash may lose writes that were not synced.
 *
 * <p>A sync takes 1 to 5 ms; one in 32 takes 100 ms to 1 s. Rationale: the slow sync lasts longer than a round trip, so
 * that messages of other peers arrive while a write is pending; a shared real disk does this all day.
 *
 * <p>A crash keeps a random prefix of the unsynced writes. Rationale: a real disk may have written more than it
 * acknowledged, and a peer must recover from both.
 */
public final class LabDisk implements Archive {
    private static final int CERTIFICATES_KEPT = 32;
    private static final long SYNC_NANOS_MIN = 1_000_000;
    private static final long SYNC_NANOS_MAX = 5_000_000;
    private static final int SLOW_ONE_IN = 32;
    private static final long SLOW_NANOS_MIN = 100_000_000;
    private static final long SLOW_NANOS_MAX = 1_000_000_000;

    /** How the disk handles writes. */
    public enum Health {
        WORKING,
        /** Fails every write: no space left, or a device error. */
        REFUSING,
        /** Accepts writes and never syncs them. */
        STALLED
    }

    private final Simulation simulation;
    private final LabPeer owner;
    private final SplittableRandom random;
    private final ArrayDeque<Action.Persist> unsynced = new ArrayDeque<>();
    private SyncedContent synced = new SyncedContent();
    private Health health = Health.WORKING;
    private long busyUntilNanos;
    private int stalledSyncs;
    private int replacements;
    /** What the validator key has signed, as recorded outside this disk. */
    private LastSigned recorded = LastSigned.NOTHING;

    /** What a restored backup knew as signed; its mark holds until the key has signed more. */
    private @Nullable LastSigned marked;

    /** What it means that no signature is on this disk: a first start, unless the keys are copies. */
    private Signatures withoutSignature = Signatures.ON_DISK;

    /** The incarnation that starts with {@code --take-over}; 0 for none. */
    private int takeOverAt;

    LabDisk(Simulation simulation, LabPeer owner) {
        this.simulation = simulation;
        this.owner = owner;
        this.random = simulation.random().stream("disk", owner.index());
    }

    void write(Action.Persist persist) {
        if (health == Health.REFUSING) {
            simulation.faultCounts().count("disk-refused");
            owner.deliverAfter(
                    SYNC_NANOS_MIN,
                    new Event.PersistFailed(persist.token(), StorageFault.DISK_FULL, "no space left on device"));
            return;
        }
        unsynced.add(persist);
        scheduleSync();
    }

    private void scheduleSync() {
        long doneNanos = simulation.eventQueue().nanos() + syncNanos();
        busyUntilNanos = Math.max(busyUntilNanos, doneNanos);
        int incarnation = owner.incarnation();
        simulation.eventQueue().at(busyUntilNanos, () -> sync(incarnation));
    }

    private long syncNanos() {
        if (random.nextInt(SLOW_ONE_IN) > 0) {
            return random.nextLong(SYNC_NANOS_MIN, SYNC_NANOS_MAX);
        }
        simulation.faultCounts().count("disk-slow");
        return random.nextLong(SLOW_NANOS_MIN, SLOW_NANOS_MAX);
    }

    private void sync(int incarnation) {
        if (incarnation != owner.incarnation() || !owner.isAlive()) {
            return;
        }
        if (health == Health.STALLED) {
            stalledSyncs++;
            simulation.faultCounts().count("disk-stalled");
            return;
        }
        Action.Persist done = unsynced.remove();
        done.entries().forEach(entry -> entry.fold(synced));
        recorded = recorded.and(synced.signed);
        owner.deliver(new Event.Persisted(done.token()));
    }

    /** The peer has crashed: drops a random suffix of the unsynced writes. */
    void crash() {
        int surviving = unsynced.isEmpty() ? 0 : random.nextInt(unsynced.size() + 1);
        simulation.faultCounts().add("disk-tail-lost", unsynced.size() - surviving);
        for (int i = 0; i < surviving; i++) {
            unsynced.remove().entries().forEach(entry -> entry.fold(synced));
        }
        unsynced.clear();
        stalledSyncs = 0;
        busyUntilNanos = 0;
    }

    /** Sets how the disk handles writes from now on; when it works again, it first syncs what it had accepted. */
    public void setHealth(Health other) {
        health = other;
        if (other == Health.WORKING) {
            int waiting = stalledSyncs;
            stalledSyncs = 0;
            for (int i = 0; i < waiting; i++) {
                scheduleSync();
            }
        }
    }

    /** Deletes the file of the address book while the peer is stopped. */
    public void deleteAddressBook() {
        synced.book = SavedAddressBook.nothing();
        simulation.faultCounts().count("address-book-lost");
    }

    /** A copy of what is synced now. */
    public Backup backup() {
        return new Backup(synced.copy());
    }

    /** The content of a disk at some time. */
    public static final class Backup {
        private final SyncedContent content;

        private Backup(SyncedContent content) {
            this.content = content;
        }
    }

    /** Replaces the disk of a stopped peer by one with this content. */
    public void restore(Backup backup) {
        replace(backup.content.copy());
        simulation.faultCounts().count("disk-restored");
    }

    /** Also restores the record beside the wallet, so that only the mark of the backup shows the loss. */
    public void restoreWithRecord(Backup backup) {
        restore(backup);
        recorded = synced.signed;
        marked = synced.signed;
    }

    /** Replaces the disk of a stopped peer by an empty one; the peer keeps its keys. */
    public void lose() {
        replace(new SyncedContent());
        owner.files().volume().wipe();
        simulation.faultCounts().count("disk-lost");
    }

    /** Replaces the disk of a stopped peer by an empty one, and its keys by copies from before their first start. */
    public void startFromCopiedKeys() {
        lose();
        recorded = LastSigned.NOTHING;
        withoutSignature = Signatures.UNKNOWN;
        takeOverAt = 0;
    }

    /** Whether a block that survives a crash contains this vote. */
    public boolean hasInBlock(Vote vote) {
        return synced.blocks.values().stream()
                .anyMatch(block -> block.votes().cast().contains(vote));
    }

    /** Lets the next start have {@code --take-over}. */
    public void takeOver() {
        takeOverAt = owner.incarnation() + 1;
        synced.signed = synced.signed.withoutTwin();
        recorded = recorded.withoutTwin();
    }

    /** Gives a stopped peer the blocks of the other side of a conflict, as {@code network rejoin} does. */
    public void replaceLedger(List<Block> blocks, Checkpoint lastFinal) {
        SyncedContent next = new SyncedContent();
        blocks.forEach(block -> next.blocks.put(block.id(), block));
        next.lastFinal = new LastFinal(lastFinal, Optional.empty());
        next.book = synced.book;
        next.sequence = synced.sequence;
        next.signed = synced.signed;
        replace(next);
    }

    private Signatures signatures(LastSigned recorded) {
        if (takeOverAt > 0 && takeOverAt == owner.incarnation()) {
            return Signatures.ABANDONED;
        }
        if (synced.signed.isBehind(recorded) || synced.signed.equals(marked)) {
            return Signatures.MISSING;
        }
        return synced.signed.equals(LastSigned.NOTHING) ? withoutSignature : Signatures.ON_DISK;
    }

    private void replace(SyncedContent other) {
        Check.argument(!owner.isAlive(), "%s is running", owner);
        synced = other;
        replacements++;
    }

    /** How often this disk was replaced by one with older content. */
    public int replacements() {
        return replacements;
    }

    /** What the peer recovers at its next start. */
    public StoredState storedState() {
        List<BlockHeader> headers = new ArrayList<>(synced.blocks.size());
        synced.blocks.values().stream()
                .map(Block::header)
                .filter(header -> !synced.frozen.contains(header))
                .forEach(headers::add);
        return new StoredState(
                headers,
                Optional.ofNullable(synced.snapshot),
                List.copyOf(synced.transactions.values()),
                synced.book,
                synced.sequence,
                synced.signed.and(recorded),
                Optional.ofNullable(synced.lastFinal),
                List.copyOf(synced.certificates),
                signatures(recorded),
                synced.dropped,
                synced.proposals,
                Optional.ofNullable(synced.base));
    }

    @Override
    public Optional<Block> block(Hash id) {
        return Optional.ofNullable(synced.blocks.get(id));
    }

    @Override
    public FrozenChain frozen() {
        return synced.frozen;
    }

    /** The synced content of the disk. */
    private static final class SyncedContent implements StoredEntry.Cases<SyncedContent> {
        private final Map<Hash, Block> blocks = new LinkedHashMap<>();
        private final Map<Hash, Transaction> transactions = new LinkedHashMap<>();
        private List<DroppedTransaction> dropped = List.of();
        private List<RuleChange> proposals = List.of();
        private SavedAddressBook book = SavedAddressBook.nothing();
        private @Nullable Snapshot snapshot;
        private @Nullable FetchedSnapshot base;
        private long sequence;
        private LastSigned signed = LastSigned.NOTHING;
        private @Nullable LastFinal lastFinal;
        private final Deque<Certificate> certificates = new ArrayDeque<>();
        private final MemoryFrozenChain frozen = new MemoryFrozenChain(blocks);

        private SyncedContent copy() {
            SyncedContent copy = new SyncedContent();
            copy.blocks.putAll(blocks);
            copy.transactions.putAll(transactions);
            copy.dropped = dropped;
            copy.proposals = proposals;
            copy.book = book;
            copy.snapshot = snapshot;
            copy.base = base;
            copy.sequence = sequence;
            copy.signed = signed;
            copy.lastFinal = lastFinal;
            copy.certificates.addAll(certificates);
            frozen.copyTo(copy.frozen);
            return copy;
        }

        @Override
        public SyncedContent checkedBlock(StoredEntry.CheckedBlock entry) {
            blocks.putIfAbsent(entry.block().id(), entry.block());
            return this;
        }

        @Override
        public SyncedContent ownTransaction(StoredEntry.OwnTransaction entry) {
            transactions.putIfAbsent(entry.transaction().id(), entry.transaction());
            return this;
        }

        @Override
        public SyncedContent dropped(StoredEntry.Dropped entry) {
            dropped = entry.transactions();
            return this;
        }

        @Override
        public SyncedContent proposals(StoredEntry.Proposals entry) {
            proposals = entry.changes();
            return this;
        }

        @Override
        public SyncedContent recordSequence(StoredEntry.RecordSequence entry) {
            sequence = Math.max(sequence, entry.sequence());
            return this;
        }

        @Override
        public SyncedContent addressBook(StoredEntry.AddressBook entry) {
            book = entry.book();
            return this;
        }

        @Override
        public SyncedContent stateSnapshot(StoredEntry.StateSnapshot entry) {
            snapshot = entry.snapshot();
            return this;
        }

        @Override
        public SyncedContent base(StoredEntry.Fetched entry) {
            base = entry.base();
            return this;
        }

        @Override
        public SyncedContent validatorSigned(StoredEntry.ValidatorSigned entry) {
            signed = entry.signed();
            return this;
        }

        @Override
        public SyncedContent finalCheckpoint(StoredEntry.FinalCheckpoint entry) {
            lastFinal = entry.last();
            entry.last().proof().ifPresent(certificates::addLast);
            if (certificates.size() > CERTIFICATES_KEPT) {
                certificates.removeFirst();
            }
            return this;
        }

        @Override
        public SyncedContent oldBlocks(StoredEntry.OldBlocks entry) {
            frozen.add(entry.page());
            return this;
        }
    }
}
