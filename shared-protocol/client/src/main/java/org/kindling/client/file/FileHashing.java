package org.kindling.client.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.HashTree;

/**
 * Computes both hashes of a local file from one reading, with two threads if it is large. Each thread reads a part,
 * adds it to the SHA-256 in its turn, and hashes its pieces while the other one has the turn.
 */
final class FileHashing {
    private static final int PART_BYTES = 2 * Content.PIECE_BYTES;
    private static final long ONE_THREAD_BYTES_MAX = 4L * PART_BYTES;

    private final FileChannel channel;
    private final StageCounter counter;
    private final MessageDigest whole = Hash.digest();
    private final Lock turn = new ReentrantLock();

    /** By offset. */
    private final Map<Long, Hash> pieces = new ConcurrentSkipListMap<>();

    /** What has been read so far; guarded by this object, as is the end. */
    private Content shape = new Content(0, Hash.ZERO);

    private boolean hasEnded;

    private FileHashing(FileChannel channel, StageCounter counter) {
        this.channel = channel;
        this.counter = counter;
    }

    static FileEntry of(Path path, String name, StageCounter counter) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            FileHashing file = new FileHashing(channel, counter);
            int threads = channel.size() > ONE_THREAD_BYTES_MAX ? 2 : 1;
            FileWorkers.map(Collections.nCopies(threads, file), FileHashing::run);
            Hash root = file.pieces.isEmpty()
                    ? Hash.ZERO
                    : HashTree.ofPieces(List.copyOf(file.pieces.values()), file.shape.height())
                            .top();
            return new FileEntry(name, Hash.of(file.whole.digest()), new Content(file.shape.size(), root));
        }
    }

    private FileHashing run() throws IOException {
        ByteBuffer part = ByteBuffer.allocate(PART_BYTES);
        try {
            do {
                Content read = next(part.clear());
                int length = part.position();
                for (int from = 0; from < length; from += Content.PIECE_BYTES) {
                    int to = Math.min(length, from + Content.PIECE_BYTES);
                    HashTree piece = HashTree.ofSlice(
                            part.array(), from, to, read.piece(0).level());
                    pieces.put(read.size() - length + from, piece.top());
                }
                if (length > 0) {
                    counter.add(length);
                }
            } while (!part.hasRemaining());
            return this;
        } finally {
            synchronized (this) {
                hasEnded = true;
            }
        }
    }

    /** Reads the next part and adds it to the SHA-256; returns the file up to its end. */
    @SuppressWarnings("LockNotBeforeTry") // the turns must have the order of the reads
    private Content next(ByteBuffer part) throws IOException {
        Content read;
        synchronized (this) {
            while (part.hasRemaining() && !hasEnded) {
                hasEnded = channel.read(part) < 0;
            }
            read = new Content(shape.size() + part.position(), Hash.ZERO);
            shape = read;
            turn.lock();
        }
        try {
            whole.update(part.slice(0, part.position()));
            return read;
        } finally {
            turn.unlock();
        }
    }
}
