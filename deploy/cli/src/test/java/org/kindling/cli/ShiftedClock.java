package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Runs commands with another time, by faketime. */
final class ShiftedClock {
    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1");

    private ShiftedClock() {}

    /**
     * The words before a command that runs with a shifted clock.
     *
     * <p>Rationale for the last variable: without it every timed wait of the JVM ends at once, which keeps a core busy.
     */
    static List<String> ahead(Duration shift) throws Exception {
        Duration ahead = Duration.ofMillis(shift.toMillis());
        assertThat(FAKETIME).as("apt-get install faketime").exists();
        List<String> clock = List.of(
                "env",
                "LD_PRELOAD=" + FAKETIME,
                "FAKETIME=" + (ahead.isNegative() ? "" : "+") + ahead.toMillis() / 1e3,
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        assertThat(isAhead(clock, ahead)).as("the clock is ahead by %s", ahead).isTrue();
        return clock;
    }

    private static boolean isAhead(List<String> clock, Duration ahead) throws IOException {
        List<String> line = new ArrayList<>(clock);
        line.addAll(List.of("date", "+%s%3N"));
        Instant before = Instant.now().plus(ahead).truncatedTo(ChronoUnit.MILLIS);
        Process date = new ProcessBuilder(line).start();
        String said = new String(date.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        Instant theirs = Instant.ofEpochMilli(Long.parseLong(said.strip()));
        return !theirs.isBefore(before) && !theirs.isAfter(Instant.now().plus(ahead));
    }
}
