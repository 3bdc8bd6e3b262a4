package org.kindling.peer.shell.disk.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.kindling.files.NewerFormat;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.protocol.Check;

/**
 * A file that is replaced as a whole: written to a temporary file, synced, renamed, and its directory synced. Only its
 * owner may read it.
 *
 * <p>Layout, big-endian: {@code "KINDFIL\0"}, version (4), length of the content (4), CRC32C of all that and the
 * content (4), content. The previous version stays as {@code NAME.old}.
 *
 * @param path the file
 * @param reports receives reports of damage
 */
public record SmallFile(Path path, Consumer<DiskReport> reports) {
    /** Longest content; a longer length is damage, so that a corrupted length never allocates memory. */
    static final int BYTES_MAX = 16 << 20;

    /** Suffix of the previous version's name. */
    public static final String OLD = ".old";

    private static final byte[] MAGIC = "KINDFIL\0".getBytes(StandardCharsets.US_ASCII);

    /** The format of all files that have had only one. */
    public static final int VERSION = 1;

    private static final int CHECKSUM_AT = MAGIC.length + 8;
    private static final int HEADER_BYTES = CHECKSUM_AT + 4;

    /** Whether there is such a file, intact or not. */
    public boolean exists() {
        return Files.exists(path) || Files.exists(old());
    }

    /** The content; the previous version if the file is damaged; empty if neither is intact. */
    public Optional<byte[]> read() {
        Optional<byte[]> newest = content(path);
        if (newest.isPresent() || !exists()) {
            return newest;
        }
        Optional<byte[]> before = content(old());
        String state = intact(path).isPresent() ? "of a later format" : "damaged";
        reports.accept(new DiskReport(
                DiskReport.Kind.IGNORED,
                path,
                before.isPresent()
                        ? "the file is missing or " + state + "; using the previous version, " + old().getFileName()
                        : "the file is " + state + " and there is no intact previous version"));
        return before;
    }

    /** Replaces the content; once this returns, it survives a power cut. */
    public void write(byte[] content) throws IOException {
        Check.argument(content.length <= BYTES_MAX, "a small file has at most %s bytes", BYTES_MAX);
        Path fresh = path.resolveSibling(path.getFileName() + ".new");
        PrivateFiles.write(fresh, encoded(VERSION, content));
        if (content(path).isPresent()) {
            PrivateFiles.keep(path, old());
        }
        PrivateFiles.replace(fresh, path);
    }

    /** Writes the content also as the previous version: for content that is written once and hard to get again. */
    public void writeTwice(byte[] content) throws IOException {
        write(content);
        write(content);
    }

    /** Whether the file itself is intact. */
    public boolean isIntact() {
        return content(path).isPresent();
    }

    /** Deletes the file and its previous version. */
    public void delete() throws IOException {
        if (exists()) {
            Files.deleteIfExists(path);
            Files.deleteIfExists(old());
            PrivateFiles.syncFolder(path);
        }
    }

    private Path old() {
        return path.resolveSibling(path.getFileName() + OLD);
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
        int version = intact(file).map(SmallFile::version).orElse(known);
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
