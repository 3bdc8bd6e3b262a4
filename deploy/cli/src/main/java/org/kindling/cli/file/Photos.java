package org.kindling.cli.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.kindling.cli.support.CommandFailed;

/** Recognises photos and videos, and those that tell where they were taken. */
final class Photos {
    /** JPEG, PNG, WebP, TIFF and raw formats; HEIF, MP4 and QuickTime. */
    private static final Pattern MAGIC =
            Pattern.compile("(?s)\\xff\\xd8\\xff|\\x89PNG|RIFF....WEBP|II\\*\0|MM\0\\*|....ftyp");

    /** Exif's entry GPSLatitudeRef in both byte orders, which is the same in every container; XMP; videos. */
    private static final List<String> PLACES = List.of(
            "\0\1\0\2\0\0\0\2N",
            "\0\1\0\2\0\0\0\2S",
            "\1\0\2\0\2\0\0\0N",
            "\1\0\2\0\2\0\0\0S",
            "exif:GPSLatitude",
            "©xyz\0",
            "location.ISO6709");

    /** Metadata lies at the beginning or at the end. */
    private static final int END_BYTES = 256 << 10;

    private Photos() {}

    /** @param start the first bytes, in ISO 8859-1 */
    static boolean begins(String start) {
        return MAGIC.matcher(start).lookingAt();
    }

    static boolean hasLocation(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(END_BYTES), ISO_8859_1);
            if (!begins(start)) {
                return false;
            }
            in.skipNBytes(Files.size(file) - 2L * END_BYTES);
            String ends = start + new String(in.readNBytes(END_BYTES), ISO_8859_1);
            return PLACES.stream().anyMatch(ends::contains);
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        }
    }
}
