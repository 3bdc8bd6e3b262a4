package org.kindling.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;

final class QueryParametersFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void onlyAHeaderThatSaysStrictIsStrict(byte[] bytes) {
        String header = new String(bytes, ISO_8859_1);

        if (QueryParameters.isStrict(List.of(header))) {
            assertThat(header).containsIgnoringCase("handling").containsIgnoringCase("strict");
        }
        assertThat(QueryParameters.isStrict(List.of("handling=strict", header))).isTrue();
    }
}
