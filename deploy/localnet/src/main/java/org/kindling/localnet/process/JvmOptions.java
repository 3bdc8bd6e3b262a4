package org.kindling.localnet.process;

import java.util.List;
import java.util.Locale;
import org.kindling.protocol.internal.Resources;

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
        return Resources.text(JvmOptions.class, fileName())
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
