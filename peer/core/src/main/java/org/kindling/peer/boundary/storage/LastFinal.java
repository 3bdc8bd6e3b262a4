package org.kindling.peer.boundary.storage;

import java.util.Optional;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;

/**
 * The latest final checkpoint, persisted before it is reported.
 *
 * @param checkpoint irreversible, even if everything else known about it is lost
 * @param proof the latest known certificate; empty while all decisions are known from blocks alone
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record LastFinal(Checkpoint checkpoint, Optional<Certificate> proof) {
    /**
     * The latest checkpoint that the proof shows to be justified; the final checkpoint itself if the proof shows
     * nothing later.
     */
    public Checkpoint justified() {
        return proof.map(votes -> votes.content().target())
                .filter(target -> target.slot().isAfter(checkpoint.slot()))
                .orElse(checkpoint);
    }
}
