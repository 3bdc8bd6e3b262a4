package org.kindling.tracker.tls;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.kindling.protocol.Bytes;

/** Picks blocks out of a PEM file (RFC 7468), which may hold blocks of several kinds and text between them. */
final class Pem {
    /** A chain of ten certificates takes 20 KiB. */
    static final int BYTES_MAX = 1 << 20;

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----(?s:.{0,16384}?)-----END \\1-----");

    private Pem() {}

    /** The certificates in the order of the file; empty if it has none. */
    static String certificates(Bytes file) {
        return blocks(file, "CERTIFICATE");
    }

    /** The private keys, of any algorithm, encrypted or not; empty if the file has none. */
    static String keys(Bytes file) {
        return blocks(file, "PRIVATE KEY");
    }

    private static String blocks(Bytes file, String labelEnd) {
        return BLOCK.matcher(ascii(file))
                .results()
                .filter(block -> block.group(1).endsWith(labelEnd))
                .map(MatchResult::group)
                .flatMap(String::lines)
                .map(line -> line.strip() + "\n")
                .collect(Collectors.joining());
    }

    /** Blocks are ASCII, so dropping all other bytes reads UTF-8 and UTF-16, with or without a byte order mark. */
    private static String ascii(Bytes file) {
        StringBuilder text = new StringBuilder();
        for (byte next : file.toArray()) {
            if (next > 0) {
                text.append((char) next);
            }
        }
        return text.toString();
    }
}
