package org.kindling.cli.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.kindling.files.TextFile;

/**
 * Looks for a {@link Secret} in one file, also inside ZIP, gzip, bzip2, tar, office documents and mails.
 *
 * <p>It guards against accidents: it reads no pictures and no compressed text of a PDF. An archive that it cannot read
 * to its last entry is {@link Secret#UNSEARCHED}.
 */
final class SecretSearch {
    /** Holds the largest spec and capsule file. */
    private static final int WINDOW_BYTES = 1 << 20;

    private static final int OVERLAP_BYTES = 16 << 10;
    private static final int SEARCHED_BYTES_MAX = 16 << 20;

    /** Of the photos in an archive, which are unpacked only to reach the next entry. */
    private static final long SKIPPED_BYTES_MAX = 1L << 30;

    private static final int DEPTH_MAX = 4;

    /** Shorter runs of ASCII occur by chance in compressed bytes. */
    private static final int RUN_MIN = 32;

    private static final Pattern ATTACHMENT =
            Pattern.compile("ncoding: (?i:base64)(?s:.{0,999}?)\\n\\r?\\n([A-Za-z0-9+/\\r\\n]++)");

    private static final Pattern NO_DIGIT = Pattern.compile("[^A-Za-z0-9+/\\r\\n]");
    private static final int TAR_HEADER_BYTES = 512;
    private static final Pattern BZIP2 = Pattern.compile("BZh[1-9]1AY&SY");

    /** xz, LZMA, Zstandard, 7z, RAR, LZ4, lzip, compress, CAB, and a split ZIP. */
    private static final Pattern OTHER_ARCHIVE = Pattern.compile(
            "\\xfd7zXZ|(?s:\\]\0\0..)\\xff{8}|\\(\\xb5/\\xfd|7z\\xbc\\xaf|Rar!\\x1a|\\x04\"M\\x18|LZIP\\x01"
                    + "|\\x1f\\x9d\\x90|MSCF\0|PK\\x07\\x08|PK00PK");

    private interface Entries {
        boolean advance() throws IOException;
    }

    private long searched;
    private long skipped;

    private SecretSearch() {}

    static Optional<Secret> in(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            return in(content);
        }
    }

    static Optional<Secret> in(InputStream content) throws IOException {
        return new SecretSearch().search(content, 0);
    }

    private Optional<Secret> search(InputStream content, int depth) throws IOException {
        PushbackInputStream in = new PushbackInputStream(content, OVERLAP_BYTES) {
            @Override
            public void close() {
                // An archive around this content goes on.
            }
        };
        byte[] start = in.readNBytes(TAR_HEADER_BYTES);
        in.unread(start);
        String magic = new String(start, ISO_8859_1);
        try {
            if (Photos.begins(magic)) {
                return Optional.empty();
            }
            if (depth > DEPTH_MAX || OTHER_ARCHIVE.matcher(magic).lookingAt()) {
                return Optional.of(Secret.UNSEARCHED);
            }
            boolean isGzip = magic.startsWith("\037\213\010");
            if (isGzip || BZIP2.matcher(magic).lookingAt()) {
                try (InputStream unpacked = isGzip
                        ? new GZIPInputStream(in)
                        : new BZip2CompressorInputStream(new BufferedInputStream(in), true)) {
                    return search(unpacked, depth + 1);
                }
            }
            if (magic.startsWith("PK\3\4")) {
                // Commons Compress also reads a stored entry without a size, but keeps all of it in memory.
                try (ZipInputStream zip = new ZipInputStream(in, ISO_8859_1)) {
                    return entries(zip, () -> zip.getNextEntry() != null, depth);
                }
            }
            if (TarArchiveInputStream.matches(start, start.length)) {
                try (TarArchiveInputStream tar = new TarArchiveInputStream(in, ISO_8859_1.name())) {
                    return entries(tar, () -> tar.getNextEntry() != null, depth);
                }
            }
            return windows(in, depth);
        } catch (IOException | IllegalArgumentException damagedOrEncrypted) {
            return Optional.of(Secret.UNSEARCHED);
        }
    }

    private Optional<Secret> entries(InputStream archive, Entries entries, int depth) throws IOException {
        while (entries.advance()) {
            Optional<Secret> found =
                    searched < SEARCHED_BYTES_MAX ? search(archive, depth + 1) : Optional.of(Secret.UNSEARCHED);
            if (found.isPresent()) {
                return found;
            }
            skipped += OVERLAP_BYTES + archive.skip(Math.max(0, SKIPPED_BYTES_MAX - skipped));
            if (skipped >= SKIPPED_BYTES_MAX) {
                return Optional.of(Secret.UNSEARCHED);
            }
        }
        return Optional.empty();
    }

    private Optional<Secret> windows(PushbackInputStream in, int depth) throws IOException {
        while (true) {
            byte[] window = in.readNBytes(WINDOW_BYTES);
            searched += window.length;
            String text = text(window);
            Optional<Secret> found = Secret.inBytes(window).or(() -> Secret.inText(text));
            boolean isCut = false;
            for (Matcher attached = ATTACHMENT.matcher(text);
                    found.isEmpty() && searched < SEARCHED_BYTES_MAX && attached.find(); ) {
                isCut = window.length == WINDOW_BYTES && attached.end() == text.length();
                found = search(attachment(attached.group(1), in, isCut ? SEARCHED_BYTES_MAX >> depth : 0), depth + 1);
            }
            if (found.isPresent() || window.length < WINDOW_BYTES || searched >= SEARCHED_BYTES_MAX) {
                return found;
            }
            in.unread(window, WINDOW_BYTES - OVERLAP_BYTES, isCut ? 0 : OVERLAP_BYTES);
        }
    }

    /** Decodes Base64 that goes on in the stream, for at most so many bytes. */
    private static InputStream attachment(String start, PushbackInputStream in, int bytesMax) throws IOException {
        List<InputStream> decoded = new ArrayList<>();
        String digits = start.replace("\r", "").replace("\n", "");
        for (int read = 0, end = OVERLAP_BYTES; read < bytesMax && end == OVERLAP_BYTES; read += end) {
            byte[] more = in.readNBytes(OVERLAP_BYTES);
            String text = new String(more, ISO_8859_1);
            Matcher other = NO_DIGIT.matcher(text);
            end = other.find() ? other.start() : more.length;
            in.unread(more, end, more.length - end);
            int whole = digits.length() / 4 * 4;
            decoded.add(new ByteArrayInputStream(Base64.getDecoder().decode(digits.substring(0, whole))));
            digits = digits.substring(whole)
                    + text.substring(0, end).replace("\r", "").replace("\n", "");
        }
        // A cut may leave a single digit, which is no byte.
        decoded.add(
                new ByteArrayInputStream(Base64.getDecoder().decode(digits.length() % 4 == 1 ? digits + "A" : digits)));
        return new SequenceInputStream(Collections.enumeration(decoded));
    }

    /** Of binary content only the runs of ASCII, as strings(1) finds them. */
    private static String text(byte[] window) {
        StringBuilder runs = new StringBuilder();
        int controls = 0;
        for (int from = 0, at = 0; at <= window.length; at++) {
            int next = at < window.length ? window[at] : -1;
            if (next < '\t' && next != 0) {
                controls += next > 0 ? 1 : 0;
                if (at - from >= RUN_MIN) {
                    runs.append(new String(window, from, at - from, ISO_8859_1)).append('\n');
                }
                from = at + 1;
            }
        }
        return controls > window.length / 100 ? runs.toString() : TextFile.decodeLeniently(window);
    }
}
