package org.kindling.peer.shell.acme;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

class RetryAfterFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void noValueDemandsMoreThanAWeek(byte[] text) {
        assertThat(RetryAfter.of(new String(text, StandardCharsets.ISO_8859_1), RetryAfterTest.SENT))
                .isBetween(Duration.ZERO, RetryAfter.MAX);
    }
}
