package org.kindling.peer.boundary.storage;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.Transaction;

/**
 * State that earlier runs of this peer left on disk.
 *
 * @param headers of every block in the archive in the order written, parents before children, without genesis
 * @param snapshot the newest complete one
 * @param ownTransactions acknowledged local submissions, oldest first
 * @param recordSequence highest reserved sequence number of the peer record, or 0
 * @param lastSigned what the local validator key signed last
 * @param lastFinal the latest checkpoint reported as final
 * @param certificates proofs of justified checkpoints from which the local key may have voted. Rationale: release
 *     e0c625c votes from checkpoints that no block justifies yet; without these proofs such a key could never vote
 *     again
 * @param signatures whether {@code lastSigned} may be incomplete
 * @param dropped the latest local submissions that were dropped, oldest first
 * @param proposals changes of the rules
 * @param base the blocks above it are among the headers, although their ancestors may be missing
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record StoredState(
        List<BlockHeader> headers,
        Optional<Snapshot> snapshot,
        List<Transaction> ownTransactions,
        SavedAddressBook addressBook,
        long recordSequence,
        LastSigned lastSigned,
        Optional<LastFinal> lastFinal,
        List<Certificate> certificates,
        Signatures signatures,
        List<DroppedTransaction> dropped,
        List<RuleChange> proposals,
        Optional<FetchedSnapshot> base) {
    /** What the disk knows of the signatures of the local validator key. */
    public enum Signatures {
        /** Nothing shows that a signature is missing. */
        ON_DISK,
        /** Later signatures are missing: the disk is new, or was restored from a backup. */
        MISSING,
        /** Signatures may be missing, and the operator has confirmed that no running peer has received them. */
        ABANDONED,
        /** The disk has no signature, and nothing shows that this is the first start of the key. */
        UNKNOWN;

        public boolean isWithoutKnownLoss() {
            return this == ON_DISK || this == UNKNOWN;
        }
    }

    public StoredState {
        headers = List.copyOf(headers);
        ownTransactions = List.copyOf(ownTransactions);
        certificates = List.copyOf(certificates);
        dropped = List.copyOf(dropped);
        proposals = List.copyOf(proposals);
    }

    /** State with all signatures, and without certificates, dropped submissions, proposals and a base. */
    public StoredState(
            List<BlockHeader> headers,
            Optional<Snapshot> snapshot,
            List<Transaction> ownTransactions,
            SavedAddressBook addressBook,
            long recordSequence,
            LastSigned lastSigned,
            Optional<LastFinal> lastFinal) {
        this(
                headers,
                snapshot,
                ownTransactions,
                addressBook,
                recordSequence,
                lastSigned,
                lastFinal,
                List.of(),
                Signatures.ON_DISK,
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** This state with another record of what the local validator key has signed. */
    public StoredState with(LastSigned otherSigned, Signatures otherSignatures) {
        return new StoredState(
                headers,
                snapshot,
                ownTransactions,
                addressBook,
                recordSequence,
                otherSigned,
                lastFinal,
                certificates,
                otherSignatures,
                dropped,
                proposals,
                base);
    }

    /** State of a first run. */
    public static StoredState nothing() {
        return new StoredState(
                List.of(),
                Optional.empty(),
                List.of(),
                SavedAddressBook.nothing(),
                0,
                LastSigned.NOTHING,
                Optional.empty());
    }
}
