package org.kindling.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/** Any stream is read to its end or refused, and never crashes its reader. */
class EventLinesFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void stream(byte[] bytes) {
        EventLines lines = new EventLines(new ByteArrayInputStream(bytes));

        assertThatExceptionOfType(IOException.class).isThrownBy(() -> {
            while (true) {
                lines.next().ifPresent(data -> assertThat(data).doesNotContain("\n"));
            }
        });
    }
}
