package org.kindling.cli.transaction.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.kindling.files.PrivateFiles;

/**
 * A file of lines that only grows, and is locked while its command runs.
 *
 * <p>Its first line has the length and the checksum of the others, and is written last. Rationale: that tells a write
 * which a crash has cut off, and after which nothing was sent, from a file that has lost its end later.
 */
final class JournalFile implements AutoCloseable {
    private static final String MAGIC = "kindling-journal-1 ";
    private static final int HEADER_BYTES = header(0, new CRC32C()).length;
    private static final int BYTES_MAX = 64 << 20;

    /** Rationale: closing a second channel to a file would release the lock of this process (POSIX, fcntl). */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel channel;
    private final CRC32C checksum = new CRC32C();
    private int length;

    private JournalFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** The file has its lines and its lock before it has its name. */
    static JournalFile create(Path path, String lines) throws IOException {
        Path draft = path.resolveSibling(path.getFileName() + ".new");
        JournalFile file = new JournalFile(path, PrivateFiles.create(draft));
        HELD.add(path);
        try {
            file.channel.lock();
            file.append(lines);
            PrivateFiles.replace(draft, path);
            return file;
        } catch (IOException e) {
            try (file) {
                Files.deleteIfExists(draft);
                Files.deleteIfExists(path);
            }
            throw e;
        }
    }

    /** Empty if its command still runs, or has just finished. */
    static Optional<JournalFile> take(Path path) throws IOException {
        if (!HELD.add(path)) {
            return Optional.empty();
        }
        FileChannel channel = null;
        boolean isTaken = false;
        try {
            channel = FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            isTaken = channel.tryLock() != null && Files.exists(path);
            return isTaken ? Optional.of(new JournalFile(path, channel)) : Optional.empty();
        } catch (NoSuchFileException finished) {
            return Optional.empty();
        } finally {
            if (!isTaken) {
                if (channel != null) {
                    channel.close();
                }
                HELD.remove(path);
            }
        }
    }

    /** Called once, before any {@link #append}. */
    String read() throws IOException {
        byte[] lines = content(Channels.newInputStream(channel).readNBytes(BYTES_MAX));
        length = lines.length;
        checksum.update(lines);
        return new String(lines, StandardCharsets.US_ASCII);
    }

    /** The lines in the bytes of a file. */
    static byte[] content(byte[] file) throws IOException {
        String digits =
                file.length < HEADER_BYTES ? "" : new String(file, MAGIC.length(), 8, StandardCharsets.US_ASCII);
        int size = digits.matches("[0-9a-f]{8}") ? HexFormat.fromHexDigits(digits) : -1;
        if (size >= 0 && size <= file.length - HEADER_BYTES) {
            CRC32C sum = new CRC32C();
            sum.update(file, HEADER_BYTES, size);
            if (Arrays.equals(header(size, sum), Arrays.copyOf(file, HEADER_BYTES))) {
                return Arrays.copyOfRange(file, HEADER_BYTES, HEADER_BYTES + size);
            }
        }
        throw new IOException("it is damaged, or of a later release");
    }

    /** Returns when the lines are on disk. */
    void append(String lines) throws IOException {
        byte[] bytes = lines.getBytes(StandardCharsets.US_ASCII);
        if (HEADER_BYTES + length + bytes.length > BYTES_MAX) {
            throw new IOException("it is full");
        }
        write(bytes, HEADER_BYTES + length);
        length += bytes.length;
        checksum.update(bytes);
        write(header(length, checksum), 0);
    }

    private void write(byte[] bytes, int position) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        try {
            while (rest.hasRemaining()) {
                channel.write(rest, (long) position + rest.position());
            }
            channel.force(false);
        } catch (IOException e) {
            // What is on disk is not known, so nothing may follow it.
            channel.close();
            throw e;
        }
    }

    private static byte[] header(int size, CRC32C sum) {
        HexFormat hex = HexFormat.of();
        return (MAGIC + hex.toHexDigits(size) + " " + hex.toHexDigits((int) sum.getValue()) + "\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    Path path() {
        return path;
    }

    void delete() throws IOException {
        Files.deleteIfExists(path);
        PrivateFiles.syncDirectory(path);
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            HELD.remove(path);
        }
    }
}
