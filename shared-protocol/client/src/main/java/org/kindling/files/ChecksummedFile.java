package org.kindling.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The layout of the small files in the data directory of a peer.
 *
 * <p>Big-endian: {@code "KINDFIL\0"}, version (4), length of the content (4), CRC32C of all that and the content (4),
 * content.
 */
public final class ChecksummedFile {
    /** Longest content; a longer length is damage, so that a corrupted length never allocates memory. */
    public static final int BYTES_MAX = 16 << 20;

    /** Suffix of the previous version's name. */
    public static final String OLD = ".old";

    private static final byte[] MAGIC = "KINDFIL\0".getBytes(StandardCharsets.US_ASCII);

    /** The format of all files that have had only one. */
    public static final int VERSION = 1;

    private static final int CHECKSUM_AT = MAGIC.length + 8;
    private static final int HEADER_BYTES = CHECKSUM_AT + 4;

    private ChecksummedFile() {}

    /** Whether the file is intact, in any version of its format. */
    public static boolean isIntact(Path file) {
        return intact(file).isPresent();
    }

    /** The file with this content in this version of its format. */
    public static byte[] encoded(int version, byte[] content) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + content.length);
        out.put(MAGIC).putInt(version).putInt(content.length).putInt(0).put(content);
        return out.putInt(CHECKSUM_AT, checksum(out.array())).array();
    }

    /** @throws NewerFormat if a later version wrote this file */
    public static void requireKnown(Path file) throws NewerFormat {
        requireKnown(file, VERSION);
    }

    /**
     * As {@link #requireKnown(Path)}, for a file that has had several formats.
     *
     * @param known the latest format that this version of kindling reads
     */
    public static void requireKnown(Path file, int known) throws NewerFormat {
        int version = intact(file).map(ChecksummedFile::version).orElse(known);
        if (version > known) {
            throw NewerFormat.version(file, version, known);
        }
    }

    /** The content of this file; empty if there is none, or it is damaged or of a later version. */
    public static Optional<byte[]> content(Path file) {
        return content(file, VERSION);
    }

    /** The content of this file, if it has this version of its format. */
    public static Optional<byte[]> content(Path file, int version) {
        return intact(file)
                .filter(bytes -> version(bytes) == version)
                .map(bytes -> Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
    }

    private static int version(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt(MAGIC.length);
    }

    /** The whole file, if it is an intact one of any version. */
    private static Optional<byte[]> intact(Path file) {
        try {
            byte[] bytes = bytes(file);
            ByteBuffer in = ByteBuffer.wrap(bytes);
            boolean isIntact = bytes.length >= HEADER_BYTES
                    && Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                    && in.getInt(MAGIC.length + 4) == bytes.length - HEADER_BYTES
                    && in.getInt(CHECKSUM_AT) == checksum(bytes);
            return isIntact ? Optional.of(bytes) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(HEADER_BYTES + BYTES_MAX);
        }
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CHECKSUM_AT);
        crc.update(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
        return (int) crc.getValue();
    }
}
