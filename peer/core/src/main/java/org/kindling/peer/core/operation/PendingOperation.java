package org.kindling.peer.core.operation;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/** Continuation of a computation or a disk write: what to do with the result. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public sealed interface PendingOperation {
    /** Continuation of a computation. */
    sealed interface Check extends PendingOperation {
        void visit(CheckCases cases);
    }

    /** Continuation of a disk write. */
    sealed interface Write extends PendingOperation {
        void visit(WriteCases cases);
    }

    /** Signatures of received transactions; {@code from} is empty for those submitted in an earlier run. */
    record CheckGossip(Optional<LinkId> from, List<Transaction> transactions) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkGossip(this);
        }

        public boolean isOurs() {
            return from.isEmpty();
        }
    }

    /** Signatures of transactions submitted here. */
    record CheckSubmissions(List<Event.Submitted> submissions) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkSubmissions(this);
        }
    }

    /** Signatures of received peer records. */
    record CheckRecords(Optional<LinkId> from, String source, List<PeerRecord> records) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkRecords(this);
        }
    }

    /** Whether a reply matches the announce sent to that tracker. */
    record CheckAnswer(Event.TrackerAnswered answer) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkAnswer(this);
        }
    }

    /** The signature of a tracker receipt shown by a link. */
    record CheckReceipt(LinkId from, TrackerHead head) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkReceipt(this);
        }
    }

    /** Signatures of received votes. */
    record CheckVotes(LinkId from, List<Vote> votes) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkVotes(this);
        }
    }

    /** Signatures of a received certificate. */
    record CheckCertificate(LinkId from, Certificate certificate) implements Check {
        @Override
        public void visit(CheckCases cases) {
            cases.checkCertificate(this);
        }
    }

    /** The record of this vote is being written; then the vote is signed and published. */
    record CastVote(Vote.Content content) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.castVote(this);
        }
    }

    /** Submitted transactions are being written; then they are acknowledged and published. */
    record LogSubmissions(List<Item> items) implements Write {
        public record Item(Token submission, VerifiedTransaction transaction, boolean mayReplace) {}

        @Override
        public void visit(WriteCases cases) {
            cases.logSubmissions(this);
        }
    }

    /** A checked block is being written. */
    record LogBlock(Hash block) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.logBlock(this);
        }
    }

    /** An own block is being written; then it is checked like a foreign one, and published. */
    record LogOwnBlock(Block block) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.logOwnBlock(this);
        }
    }

    /**
     * Retry after a failed write: all postponed blocks, and a probe.
     *
     * @param sequence the record sequence that the probe reserves
     */
    record TryDiskAgain(long sequence) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.tryDiskAgain(this);
        }
    }

    /** A final checkpoint is being written; then it is reported. */
    record KeepFinal(LastFinal last) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.keepFinal(this);
        }
    }

    /** Old blocks are being written to the frozen chain; then they leave the memory. */
    record Freeze(FrozenPage page) implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.freeze(this);
        }
    }

    /** Record sequences, the address book or a snapshot; nothing depends on them. */
    record Housekeeping() implements Write {
        @Override
        public void visit(WriteCases cases) {
            cases.housekeeping(this);
        }
    }

    /** One method per kind of check, so that a missing kind does not compile. */
    interface CheckCases {
        void checkGossip(CheckGossip check);

        void checkSubmissions(CheckSubmissions check);

        void checkRecords(CheckRecords check);

        void checkAnswer(CheckAnswer check);

        void checkReceipt(CheckReceipt check);

        void checkVotes(CheckVotes check);

        void checkCertificate(CheckCertificate check);
    }

    /** One method per kind of write, so that a missing kind does not compile. */
    interface WriteCases {
        void castVote(CastVote write);

        void logSubmissions(LogSubmissions write);

        void logBlock(LogBlock write);

        void logOwnBlock(LogOwnBlock write);

        void tryDiskAgain(TryDiskAgain write);

        void keepFinal(KeepFinal write);

        void freeze(Freeze write);

        void housekeeping(Housekeeping write);
    }
}
