package org.kindling.peer.club.files;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a file that a request asks for (RFC 9110 §14.1.2).
 *
 * @param end exclusive
 */
record ByteRange(long start, long end) {

    private static final Pattern SINGLE = Pattern.compile("(?i)bytes=([0-9]{0,18})-([0-9]{0,18})");

    /** Empty if the header is to be ignored: it is malformed, or has several ranges. */
    static Optional<ByteRange> of(String header, long size) {
        Matcher range = SINGLE.matcher(header.strip());
        if (!range.matches() || (range.group(1).isEmpty() && range.group(2).isEmpty())) {
            return Optional.empty();
        }
        if (range.group(1).isEmpty()) {
            return Optional.of(new ByteRange(Math.max(0, size - Long.parseLong(range.group(2))), size));
        }
        long first = Long.parseLong(range.group(1));
        long last = range.group(2).isEmpty() ? Math.max(first, size) : Long.parseLong(range.group(2));
        return last < first
                ? Optional.empty()
                : Optional.of(new ByteRange(Math.min(first, size), Math.min(last + 1, size)));
    }

    long length() {
        return end - start;
    }
}
