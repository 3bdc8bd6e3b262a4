package org.kindling.tracker.http;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Recognises the usual request of a BitTorrent client: one whole announce, after which the connection ends.
 *
 * <p>It refuses nothing. Whatever it does not know is left to the HTTP server, so that both cannot disagree.
 */
final class PlainAnnounce {
    private static final String START = "GET /announce?";
    private static final String LINE_END = "\r\n";

    /** Headers that do not change the answer. */
    private static final Set<String> IGNORED = Set.of("host", "user-agent", "accept", "accept-encoding");

    private PlainAnnounce() {}

    /**
     * The undecoded query; empty for every other request, and for one whose answer is not compact.
     *
     * @param received all bytes so far, as ISO 8859-1
     */
    static Optional<String> query(String received) {
        int queryEnd = received.indexOf(' ', START.length());
        if (!received.startsWith(START) || queryEnd < 0) {
            return Optional.empty();
        }
        String query = received.substring(START.length(), queryEnd);
        boolean isPlain = isPrintable(query)
                && query.indexOf('#') < 0
                && !query.contains("compact=0")
                && received.startsWith(" HTTP/1.1" + LINE_END, queryEnd)
                && endsAfterHeaders(received, received.indexOf(LINE_END, queryEnd) + LINE_END.length());
        return isPlain ? Optional.of(query) : Optional.empty();
    }

    private static boolean endsAfterHeaders(String received, int from) {
        boolean isLast = false;
        int start = from;
        for (int end = received.indexOf(LINE_END, start); end > start; end = received.indexOf(LINE_END, start)) {
            String line = received.substring(start, end);
            int colon = line.indexOf(':');
            if (colon < 0 || !isPrintable(line)) {
                return false;
            }
            if (line.equalsIgnoreCase("connection: close")) {
                isLast = true;
            } else if (!IGNORED.contains(line.substring(0, colon).toLowerCase(Locale.ROOT))) {
                return false;
            }
            start = end + LINE_END.length();
        }
        return isLast && received.substring(start).equals(LINE_END);
    }

    private static boolean isPrintable(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < ' ' || text.charAt(at) > '~') {
                return false;
            }
        }
        return true;
    }
}
