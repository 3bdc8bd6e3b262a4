package org.kindling.peer.boundary.storage;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Transaction;

/** One entry to persist. */
public sealed interface StoredEntry {
    /** A checked block, own or foreign; appended to the block log after its parent. */
    record CheckedBlock(Block block) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.checkedBlock(this);
        }
    }

    /** A transaction submitted here, persisted before it is acknowledged so that it survives a crash. */
    record OwnTransaction(Transaction transaction) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.ownTransaction(this);
        }
    }

    /** Reserves record sequences: no peer record is issued with a higher one before another entry is written. */
    record RecordSequence(long sequence) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.recordSequence(this);
        }
    }

    /** The complete address book; replaces the previous one. */
    record AddressBook(SavedAddressBook book) implements StoredEntry {
        public AddressBook {
            Check.argument(!book.secret().isEmpty(), "an address book without a secret");
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.addressBook(this);
        }
    }

    /** The latest dropped transactions that were submitted here, oldest first; replaces the previous list. */
    record Dropped(List<DroppedTransaction> transactions) implements StoredEntry {
        public Dropped {
            transactions = List.copyOf(transactions);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.dropped(this);
        }
    }

    /**
     * The complete state at one block, so that a restart does not replay from genesis.
     *
     * @param earlier the block of an earlier snapshot on the same chain; own transactions that are final in it leave
     *     the disk if it is final
     * @param finalHeight height up to which this chain is final
     */
    record StateSnapshot(Snapshot snapshot, Optional<Hash> earlier, Height finalHeight) implements StoredEntry {
        /** A snapshot that removes no own transactions. */
        public StateSnapshot(Snapshot snapshot) {
            this(snapshot, Optional.empty(), Height.GENESIS);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.stateSnapshot(this);
        }
    }

    /** Written before the blocks above it; replaces the previous one. */
    record Fetched(FetchedSnapshot base) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.base(this);
        }
    }

    /** Proposed changes of the rules, and those that upgraded the network; replaces the previous list. */
    record Proposals(List<RuleChange> changes) implements StoredEntry {
        public Proposals {
            changes = List.copyOf(changes);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.proposals(this);
        }
    }

    /** Written before a vote is signed, so that the validator cannot contradict it after a restart. */
    record ValidatorSigned(LastSigned signed) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.validatorSigned(this);
        }
    }

    /** Written before a checkpoint is reported as final, so that it stays final after a restart. */
    record FinalCheckpoint(LastFinal last) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.finalCheckpoint(this);
        }
    }

    /** Old blocks of the best chain, which leave the memory when this entry is on disk. */
    record OldBlocks(FrozenPage page) implements StoredEntry {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.oldBlocks(this);
        }
    }

    <R> R fold(Cases<R> cases);

    /** One method per kind of entry, so that a missing kind does not compile. */
    interface Cases<R> {
        R checkedBlock(CheckedBlock entry);

        R ownTransaction(OwnTransaction entry);

        R dropped(Dropped entry);

        R proposals(Proposals entry);

        R recordSequence(RecordSequence entry);

        R addressBook(AddressBook entry);

        R stateSnapshot(StateSnapshot entry);

        R base(Fetched entry);

        R validatorSigned(ValidatorSigned entry);

        R finalCheckpoint(FinalCheckpoint entry);

        R oldBlocks(OldBlocks entry);
    }
}
