package org.kindling.protocol.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Validators;

final class PendingStakesTest {
    private static final Validators TRUSTED = ProofSamples.validators(1, 2);

    /** An image without validators and without changes: two slots, two checkpoints and two counts. */
    private static final Bytes EMPTY_LISTS = Bytes.wrap(new byte[96 + 4 + 4]);

    @Test
    void validatorsWithoutAChangeStayTrusted() {
        assertThat(PendingStakes.applied(TRUSTED, ProofSamples.image(10), Slot.of(10)))
                .isEqualTo(ProofSamples.validators(1, 2, 6))
                .isNotEqualTo(TRUSTED);
        assertThat(PendingStakes.applied(TRUSTED, EMPTY_LISTS, Slot.of(10))).isEqualTo(TRUSTED);
    }

    @Test
    void aCutImageIsRefused() {
        Bytes image = ProofSamples.image(10);

        for (int size = 0; size < image.size(); size++) {
            Bytes cut = image.slice(0, size);
            assertThatIllegalArgumentException()
                    .as("cut to %s bytes", size)
                    .isThrownBy(() -> PendingStakes.applied(TRUSTED, cut, Slot.of(10)));
        }
    }
}
