package org.kindling.localnet.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The argument files with the JVM options of Kindling's processes (decision 19). They are resources of this class; the
 * build copies them to {@code lib/} for the launchers.
 */
public enum JvmOptions {
    PEER,
    TRACKER,

    /** Commands that end within seconds. */
    SHORT,

    /** All other commands. */
    OTHER,

    /** In addition to {@link #PEER}, where {@link NativeCode} loads. */
    NATIVE;

    public String fileName() {
        return name().toLowerCase(Locale.ROOT) + ".args";
    }

    /** The lines of the file without its comments; each is one option. */
    public List<String> read() {
        try (InputStream file = Objects.requireNonNull(JvmOptions.class.getResourceAsStream(fileName()), fileName())) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
