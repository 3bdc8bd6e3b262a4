package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnitTest {
    /** The JavaScript package is tested with the same file. */
    @Test
    void theExamplesAreReadOrRefused() throws IOException {
        JsonNode rows = new ObjectMapper().readTree(UnitTest.class.getResourceAsStream("/typed/amounts.json"));

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            Unit unit = new Unit(row.get("symbol").asText(), row.get("decimals").asInt());
            for (JsonNode text : row.get("texts")) {
                if (row.has("units")) {
                    assertThat(unit.parse(text.asText()))
                            .as("%s in %s", text, unit)
                            .isEqualTo(row.get("units").asLong());
                } else {
                    assertThatIllegalArgumentException()
                            .as("%s in %s", text, unit)
                            .isThrownBy(() -> unit.parse(text.asText()))
                            .withMessageContaining(row.get("refusal").asText());
                }
            }
        });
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

    @Test
    void centsAreReadAsOtherCountriesWriteThem() {
        List<NumberFormat> formats = Stream.of("en", "de", "de-CH", "fr", "es", "ar-EG", "fa", "my")
                .map(tag -> NumberFormat.getInstance(Locale.forLanguageTag(tag)))
                .toList();
        SplittableRandom random = new SplittableRandom(56);
        for (int i = 0; i < 2_000; i++) {
            NumberFormat format = formats.get(i % formats.size());
            format.setMinimumFractionDigits(2);
            long units = random.nextLong(ExactNumber.MAX) >> random.nextInt(53);
            String text = format.format(BigDecimal.valueOf(units, 2));

            assertThat(new Unit("EUR", 2).parse(text)).as(text).isEqualTo(units);
        }
    }
}
