package org.kindling.peer.shell.disk.index;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;

/**
 * Records that the index was closed cleanly: the last indexed block, and the lengths and checksums of the index files.
 *
 * <p>A {@link SmallFile} with the height (8), the block id (32), for each index file its length (8) and CRC32C (4), and
 * the version of the index (1). It is deleted while the index is in use, so after a crash there is none.
 *
 * <p>The version changes with the format of the index and when it has entries that it lacked before; marks of the first
 * version do not name it.
 */
final class CleanShutdownMark {
    private static final int FILE_BYTES = Long.BYTES + Integer.BYTES;
    private static final int BUFFER_BYTES = 1 << 16;
    /** 2: references. 3: {@link PositionTable}s. 5: evidence for recoveries. 6: files. 8: dues. 9: topics. */
    private static final byte VERSION = 9;

    /** The last indexed block; height 0 if the index is empty. */
    record Reach(long height, Hash block) {
        static final Reach NOTHING = new Reach(0, Hash.ZERO);
    }

    private final SmallFile mark;
    private final List<Path> files;
    private boolean isOfOtherVersion;

    CleanShutdownMark(Path path, List<Path> files, Consumer<DiskReport> reports) {
        this.mark = new SmallFile(path, reports);
        this.files = files;
    }

    /** Whether there is a mark; there is none while the files are in use, nor after a crash. */
    boolean exists() {
        return Files.exists(mark.path());
    }

    /** Deletes the mark and returns its contents, if there was one and it matches the files. */
    Optional<Reach> take() throws IOException {
        Optional<byte[]> content = exists() ? mark.read() : Optional.empty();
        mark.delete();
        int versionAt = Long.BYTES + Hash.SIZE + files.size() * FILE_BYTES;
        isOfOtherVersion = content.isPresent()
                && (content.get().length == versionAt
                        || content.get().length > versionAt && content.get()[versionAt] != VERSION);
        if (isOfOtherVersion || content.isEmpty() || content.get().length != versionAt + 1) {
            return Optional.empty();
        }
        Bytes bytes = Bytes.wrap(content.get());
        Bytes current = fingerprint();
        if (!bytes.slice(Long.BYTES + Hash.SIZE, versionAt).equals(current)) {
            return Optional.empty();
        }
        long height = ByteBuffer.wrap(content.get()).getLong();
        return Optional.of(new Reach(height, new Hash(bytes.slice(Long.BYTES, Long.BYTES + Hash.SIZE))));
    }

    /** Whether the mark that {@link #take} found belongs to an index of another version. */
    boolean isOfOtherVersion() {
        return isOfOtherVersion;
    }

    /** Marks the files as they are now. */
    void set(Reach reach) throws IOException {
        Bytes current = fingerprint();
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Hash.SIZE + current.size() + 1);
        out.putLong(reach.height());
        reach.block().bytes().writeTo(out);
        current.writeTo(out);
        out.put(VERSION);
        mark.write(out.array());
    }

    private Bytes fingerprint() throws IOException {
        ByteBuffer out = ByteBuffer.allocate(files.size() * FILE_BYTES);
        for (Path file : files) {
            if (!Files.exists(file)) {
                return Bytes.EMPTY;
            }
            out.putLong(Files.size(file)).putInt(checksum(file));
        }
        return Bytes.wrap(out.array());
    }

    private static int checksum(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                crc.update(buffer, 0, count);
            }
        }
        return (int) crc.getValue();
    }
}
