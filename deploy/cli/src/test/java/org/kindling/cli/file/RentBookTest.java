package org.kindling.cli.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;

final class RentBookTest {
    private static final RentBook.Entry TWO_PAID = new RentBook.Entry(Hash.ZERO, 0, 0, 0, 0).after(2, 100, 10, 75);

    @Test
    void aDayPaysEachFileOnceAlsoIfTheClockGoesBack() {
        assertThat(TWO_PAID.total()).isEqualTo(20);
        assertThat(TWO_PAID.after(2, 100, 10, 75)).isEqualTo(TWO_PAID);
        assertThat(TWO_PAID.after(1, 100, 10, 75).after(2, 99, 10, 75)).isEqualTo(TWO_PAID);
        assertThat(TWO_PAID.after(3, 100, 10, 75).total()).isEqualTo(30);
    }

    @Test
    void laterDaysPayOnlyPassedAuditsUpToTheBudget() {
        assertThat(TWO_PAID.after(0, 101, 10, 75)).isEqualTo(TWO_PAID);
        assertThat(TWO_PAID.after(1, 105, 10, 75).total()).isEqualTo(30);
        assertThat(TWO_PAID.after(9, 101, 10, 75).total()).isEqualTo(75);
    }
}
