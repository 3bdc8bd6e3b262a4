package org.kindling.peer.boundary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;

/** Assurance by height, with final blocks up to 4 and justified ones up to 6. */
final class AssuranceTest {
    private static final Checkpoint SOME = new Checkpoint(Slot.of(9), Hash.ZERO);

    @Test
    void finalBlocksIncludeAllBelowThem() {
        PeerView.Finality finality = finality(4, false);

        assertThat(finality.assuranceAt(Height.GENESIS)).isEqualTo(Assurance.FINAL);
        assertThat(finality.assuranceAt(Height.of(4))).isEqualTo(Assurance.FINAL);
        assertThat(finality.assuranceAt(Height.of(5))).isEqualTo(Assurance.JUSTIFIED);
        assertThat(finality.assuranceAt(Height.of(6))).isEqualTo(Assurance.JUSTIFIED);
        assertThat(finality.assuranceAt(Height.of(7))).isEqualTo(Assurance.AVAILABLE);
    }

    @Test
    void afterAConflictOnlySharedBlocksStayFinal() {
        PeerView.Finality finality = finality(2, true);

        assertThat(finality.assuranceAt(Height.of(2))).isEqualTo(Assurance.FINAL);
        assertThat(finality.assuranceAt(Height.of(3))).isEqualTo(Assurance.CONFLICT);
        assertThat(finality.assuranceAt(Height.of(7))).isEqualTo(Assurance.CONFLICT);
    }

    private static PeerView.Finality finality(long height, boolean hasConflict) {
        return new PeerView.Finality(
                true, SOME, Height.of(4), SOME, Height.of(6), false, hasConflict, Height.of(height));
    }
}
