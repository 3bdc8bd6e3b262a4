package org.kindling.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QueryParametersTest {
    private static final List<String> OTHERS =
            List.of("respond-async", "wait=10", "return=minimal; a=b", "note=\"a, handling=strict, b\"", "", "x=\"y\"");

    @ParameterizedTest
    @ValueSource(strings = {"handling=strict", "Handling = \"strict\"", "handling=strict; a, handling=lenient"})
    void strictHandlingIsRecognised(String header) {
        assertThat(QueryParameters.isStrict(List.of(header))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "strict", "handling=strictly", "handling=lenient, handling=strict", "a;handling=strict"})
    void everythingElseIsLenient(String header) {
        assertThat(QueryParameters.isStrict(List.of(header))).isFalse();
    }

    @Test
    void otherPreferencesChangeNothing() {
        Random random = new Random(7240);
        for (int round = 0; round < 200; round++) {
            boolean isStrict = random.nextBoolean();
            List<String> preferences = new ArrayList<>(OTHERS);
            preferences.add(isStrict ? "handling=strict" : "handling=lenient");
            Collections.shuffle(preferences, random);

            List<String> headers = random.nextBoolean() ? preferences : List.of(String.join(", ", preferences));

            assertThat(QueryParameters.isStrict(headers)).as("%s", headers).isEqualTo(isStrict);
        }
    }
}
