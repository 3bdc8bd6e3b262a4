package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ArrearsTest {
    private final Arrears arrears = new Arrears();

    private void oldLettersAt(long... times) {
        for (long millis : times) {
            arrears.note(/* lacksPayments= */ true, millis);
        }
    }

    @Test
    void overtakenLettersRaiseNoWarning() {
        oldLettersAt(1_000, 1_400);
        assertThat(arrears.persist(30_000)).isFalse();

        oldLettersAt(600_000);
        assertThat(arrears.persist(600_000)).isFalse();
    }

    @Test
    void aPeerThatLagsBesideOneThatDoesNotRaisesNoWarning() {
        oldLettersAt(0);
        arrears.note(/* lacksPayments= */ false, 10_000);
        oldLettersAt(20_000);

        assertThat(arrears.persist(20_000)).isFalse();
    }

    @Test
    void aRestoredLedgerIsNoticedForAsLongAsItWrites() {
        oldLettersAt(0, 20_000);

        assertThat(arrears.persist(40_000)).isTrue();
        assertThat(arrears.persist(80_000)).isFalse();
    }
}
