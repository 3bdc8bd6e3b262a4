package org.kindling.api.file;

import java.util.List;
import java.util.Locale;

/** Numbers of bytes for people. */
public final class FileSizes {

    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
    private static final int STEP = 1_024;

    private FileSizes() {}

    /** Such as {@code 12 bytes}, {@code 1.5 MiB} or {@code 10 GiB}. */
    public static String words(long bytes) {
        if (bytes < STEP) {
            return bytes + (bytes == 1 ? " byte" : " bytes");
        }
        int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f", bytes / Math.pow(STEP, unit)).replace(".0", "") + " "
                + UNITS.get(unit - 1);
    }
}
