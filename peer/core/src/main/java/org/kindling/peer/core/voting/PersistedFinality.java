package org.kindling.peer.core.voting;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/**
 * The final checkpoint as reported and proven to users: only one that is on disk together with its block.
 *
 * <p>Rationale: a restart would lose votes that are in no block yet, after users have relied on them.
 *
 * <p>Only one checkpoint is written at a time, then the latest one. Rationale: a slow disk must not fall behind.
 */
public final class PersistedFinality {
    private final Chain chain;
    private final PendingOperations pendingOperations;
    private Checkpoint last;
    /** On disk or being written. */
    private Checkpoint latest;

    private boolean isWriting;
    /** Content of the latest certificate written together with a vote. */
    private Vote.@Nullable Content persistedProof;

    /** The latest certificate whose checkpoint is on disk. */
    private @Nullable Certificate reported;

    /** @param earlier state from earlier runs */
    PersistedFinality(Chain chain, Optional<LastFinal> earlier, PendingOperations pendingOperations) {
        this.chain = chain;
        this.pendingOperations = pendingOperations;
        this.last = earlier.map(LastFinal::checkpoint)
                .orElseGet(() -> new Checkpoint(
                        Slot.GENESIS,
                        chain.headerAt(Height.GENESIS).orElseThrow().id()));
        this.latest = last;
    }

    /** The latest checkpoint reported as final. */
    public Checkpoint last() {
        return last;
    }

    /** Notes a certificate that was read from the disk. */
    void restored(Certificate proof) {
        reported = proof;
    }

    /** This certificate, or the one before it while its checkpoint is not on disk. */
    Optional<Certificate> reportable(Certificate proof) {
        return proof.content().source().slot().isAfter(last.slot())
                ? Optional.ofNullable(reported)
                : Optional.of(proof);
    }

    /**
     * Persists a final checkpoint, unless it is already on disk, another write is pending, or its block is not on disk
     * yet.
     */
    void persist(Checkpoint next, Optional<Certificate> proof, Outbox out) {
        reported = proof.flatMap(this::reportable).orElse(null);
        if (!isWriting && !last.equals(next) && chain.checkpoints().isWritten(next.block())) {
            LastFinal entry = new LastFinal(next, proof.filter(Certificate::fitsAMessage));
            isWriting = true;
            latest = next;
            Token token = out.persist(List.of(new StoredEntry.FinalCheckpoint(entry)));
            pendingOperations.expect(token, new PendingOperation.KeepFinal(entry));
        }
    }

    /** Entries that persist this certificate; empty if it is already on disk. */
    List<StoredEntry> proof(Certificate next) {
        if (next.content().equals(persistedProof) || !next.fitsAMessage()) {
            return List.of();
        }
        persistedProof = next.content();
        return List.of(new StoredEntry.FinalCheckpoint(new LastFinal(latest, Optional.of(next))));
    }

    /** Reports the checkpoint, which is on disk now. */
    public void written(LastFinal written, Outbox out) {
        isWriting = false;
        last = written.checkpoint();
        reported = written.proof().orElse(reported);
        Height height = chain.header(last.block()).map(BlockHeader::height).orElse(Height.GENESIS);
        out.report(new VotingFact.Finalised(last.slot(), height, last.block()));
    }

    public void writeFailed() {
        isWriting = false;
        latest = last;
    }
}
