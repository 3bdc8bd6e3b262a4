package org.kindling.api.wallet;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in the final chain; a stream continues after it. */
public record Cursor(long height, int index) implements Comparable<Cursor> {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,15})(?:\\.([0-9]{1,4}))?");
    private static final int END = Integer.MAX_VALUE;

    /** After all transactions of a block. */
    public static Cursor endOf(long height) {
        return new Cursor(height, END);
    }

    /** Reads {@code HEIGHT.INDEX} or {@code HEIGHT}. */
    public static Optional<Cursor> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Cursor(
                        Long.parseLong(parts.group(1)),
                        parts.group(2) == null ? END : Integer.parseInt(parts.group(2))));
    }

    /** The lowest block that may have later transactions. */
    public long nextHeight() {
        return index == END || height == 0 ? height + 1 : height;
    }

    public boolean isAfter(Cursor other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Cursor other) {
        return height == other.height ? Integer.compare(index, other.index) : Long.compare(height, other.height);
    }

    @Override
    public String toString() {
        return index == END ? Long.toString(height) : height + "." + index;
    }
}
