package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitTest {
    private static final Unit EURO = new Unit("EUR", 2);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"25.50|2550", "25,5|2550", "25|2500", "0.01 EUR|1", "90071992547409.91|9007199254740991"})
    void readsAmountsAsPeopleTypeThem(String text, long units) {
        assertThat(EURO.parse(text)).isEqualTo(units);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1,000|ambiguous",
                "1.000|ambiguous",
                "1,000.50|not an amount",
                "1.2345|too many decimals",
                "-1|not an amount",
                "1e3|not an amount",
                "25 USD|not an amount",
                "90071992547409.92|above the largest"
            })
    void refusesWhatCouldMeanAnotherAmount(String text, String reason) {
        assertThatThrownBy(() -> EURO.parse(text)).hasMessageContaining(reason);
    }

    @Test
    void everyAmountIsReadAsItIsWritten() {
        SplittableRandom random = new SplittableRandom(44);
        for (int i = 0; i < 2_000; i++) {
            Unit unit = new Unit(random.nextBoolean() ? "" : "€", random.nextInt(Unit.DECIMALS_MAX + 1));
            long units = random.nextLong(ExactNumber.MAX) >> random.nextInt(53);

            assertThat(unit.parse(unit.text(units))).as("%s", unit).isEqualTo(units);
        }
    }
}
