package org.kindling.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EventLinesTest {
    @Test
    void aStreamThatIsCutAnywhereGivesOnlyWholeEvents() {
        Random random = new Random(7);
        List<String> sent = new ArrayList<>();
        StringBuilder stream = new StringBuilder(": data: a comment\n\n");
        for (int i = 0; i < 50; i++) {
            sent.add("{\"näme\":" + random.nextLong() + "}");
            stream.append("id: 1\ndata: ").append(sent.get(i)).append(random.nextBoolean() ? "\n\n" : "\r\n\r\n");
        }
        byte[] bytes = stream.toString().getBytes(UTF_8);

        assertThat(read(bytes)).isEqualTo(sent);
        for (int i = 0; i < 100; i++) {
            List<String> received = read(Arrays.copyOf(bytes, random.nextInt(bytes.length)));
            assertThat(received).isEqualTo(sent.subList(0, received.size()));
        }
    }

    @Test
    void anEndlessLineIsRefused() {
        EventLines lines = new EventLines(new ByteArrayInputStream(new byte[EventLines.LINE_BYTES_MAX + 1]));

        assertThatExceptionOfType(IOException.class).isThrownBy(lines::next).withMessageContaining("longer than");
    }

    private static List<String> read(byte[] bytes) {
        EventLines lines = new EventLines(new ByteArrayInputStream(bytes));
        List<String> received = new ArrayList<>();
        assertThatExceptionOfType(EOFException.class).isThrownBy(() -> {
            while (true) {
                lines.next().ifPresent(received::add);
            }
        });
        return received;
    }
}
