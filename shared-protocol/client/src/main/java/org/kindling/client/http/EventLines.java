package org.kindling.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads server-sent events (WHATWG HTML) whose data has one line, as those of peers have. */
final class EventLines {
    /** The largest event is a part of a fork, with up to 3,000 movements. */
    static final int LINE_BYTES_MAX = 1 << 20;

    private static final String DATA = "data:";

    private final InputStream in;

    EventLines(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /**
     * Reads one line.
     *
     * @return the data of an event; empty for any other line
     * @throws EOFException at the end of the stream, also within a line
     */
    Optional<String> next() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the stream has ended");
            }
            if (bytes.size() == LINE_BYTES_MAX) {
                throw new IOException("a line is longer than " + LINE_BYTES_MAX + " bytes");
            }
            bytes.write(next);
        }
        String line = bytes.toString(UTF_8);
        return line.startsWith(DATA) ? Optional.of(line.substring(DATA.length()).strip()) : Optional.empty();
    }
}
