package org.kindling.client.tab;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.kindling.files.FileAccess;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.Bytes;

/**
 * A small map in an append-only file, which threads and processes change one after the other.
 *
 * <p>The file has a first line, a random generation, and frames: the length of the body, its CRC-32C, the CRC-32C of
 * those two, and the body with keys and values. An empty value deletes. Changes that wait together share one frame and
 * one sync, so only the last frame can be torn. A file with mostly replaced values is rewritten as a new generation.
 *
 * <p>Rationale for {@link RandomAccessFile}: an interrupt closes a channel, which would fail other threads.
 */
final class Journal {
    static final int COMPACTION_BYTES_MIN = 256 << 10;

    private static final Bytes MAGIC = Bytes.wrap("kindling-tabs-1\n".getBytes(StandardCharsets.US_ASCII));
    private static final int START = MAGIC.size() + Long.BYTES;
    private static final int HEAD = 3 * Integer.BYTES;
    private static final int FILE_BYTES_MAX = 1 << 30;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Rationale: a file lock belongs to the process, and closing any channel of the file releases it. */
    private static final Map<Path, ReentrantLock> LOCKS = new ConcurrentHashMap<>();

    private final Path file;
    private final ReentrantLock lock;
    private final Queue<Pending<?>> queue = new ConcurrentLinkedQueue<>();
    private final Map<Bytes, Bytes> values = new LinkedHashMap<>();
    private final Map<Bytes, Bytes> changed = new LinkedHashMap<>();
    private Bytes start = Bytes.EMPTY;
    private long end;
    private long compactionBytes;

    /** Reads and changes the map. If it fails, it must not have changed anything. */
    interface Change<T> {
        T run() throws IOException;
    }

    private static final class Pending<T> {
        private final Change<T> change;
        private Optional<T> result = Optional.empty();
        private @Nullable Exception failure;
        private boolean isDone;

        Pending(Change<T> change) {
            this.change = change;
        }

        void run() {
            try {
                result = Optional.of(change.run());
            } catch (IOException | RuntimeException e) {
                failure = e;
            }
        }

        T result() throws IOException {
            if (failure instanceof IOException e) {
                throw e;
            }
            if (failure instanceof RuntimeException e) {
                throw e;
            }
            return result.orElseThrow();
        }
    }

    /** Creates the file if it does not exist. */
    Journal(Path named) throws IOException {
        try {
            Path absolute = named.toAbsolutePath();
            file = Files.exists(absolute)
                    ? absolute.toRealPath()
                    : Objects.requireNonNull(absolute.getParent()).toRealPath().resolve(absolute.getFileName());
            lock = LOCKS.computeIfAbsent(file, any -> new ReentrantLock());
            lock.lock();
            try (FileChannel held = openLock()) {
                held.lock();
                if (!Files.exists(file)) {
                    rewrite();
                }
                PrivateFiles.requirePrivate(file);
            } finally {
                lock.unlock();
            }
        } catch (IOException e) {
            throw new IOException("'" + named + "' cannot be opened: " + FileFailure.reason(e), e);
        }
    }

    private FileChannel openLock() throws IOException {
        return FileAccess.open(
                file.resolveSibling(file.getFileName() + ".lock"),
                "rw-------",
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    /** Returns when the change, and all that it has read, is on disk. */
    <T> T apply(Change<T> change) throws IOException {
        Pending<T> own = new Pending<>(change);
        queue.add(own);
        lock.lock();
        try {
            if (!own.isDone) {
                commit();
            }
            return own.result();
        } finally {
            if (!own.isDone) {
                queue.remove(own);
            }
            lock.unlock();
        }
    }

    /** This and the following methods are for use within a {@link Change}. */
    Optional<Bytes> value(Bytes key) {
        return Optional.ofNullable(values.get(key));
    }

    List<Bytes> keys() {
        return List.copyOf(values.keySet());
    }

    void put(Bytes key, Bytes value) {
        if (!value.equals(values.getOrDefault(key, Bytes.EMPTY))) {
            set(key, value);
            changed.put(key, value);
        }
    }

    private void set(Bytes key, Bytes value) {
        if (value.isEmpty()) {
            values.remove(key);
        } else {
            values.put(key, value);
        }
    }

    IOException damaged() {
        return new IOException("'" + file + "' is damaged, is no store of tabs, or is of a later release; restore it"
                + " from a backup, or move it away and fetch the tabs again from a peer");
    }

    private void commit() throws IOException {
        List<Pending<?>> batch = new ArrayList<>();
        boolean isStored = false;
        try (FileChannel held = openLock()) {
            held.lock();
            if (!Files.exists(file)) {
                throw new IOException("'" + file + "' was moved or deleted; put it back");
            }
            try (RandomAccessFile data = new RandomAccessFile(file.toFile(), "rw")) {
                catchUp(data);
                for (Pending<?> next = queue.poll(); next != null; next = queue.poll()) {
                    batch.add(next);
                    next.run();
                }
                append(data);
                isStored = true;
            }
            compact();
        } catch (IOException e) {
            if (batch.isEmpty()) {
                throw e;
            }
            if (!isStored) {
                IOException failure = new IOException("'" + file + "' cannot be written: " + FileFailure.reason(e), e);
                batch.forEach(pending -> pending.failure = failure);
            }
        } finally {
            changed.clear();
            if (!isStored) {
                start = Bytes.EMPTY;
                batch.forEach(pending -> pending.result = Optional.empty());
            }
            batch.forEach(pending -> pending.isDone = true);
        }
    }

    /** Reads what other processes have written, and makes it durable, since they may have been killed before that. */
    private void catchUp(RandomAccessFile data) throws IOException {
        long length = data.length();
        if (length < START || length > FILE_BYTES_MAX) {
            throw damaged();
        }
        Bytes found = read(data, 0, START);
        if (!found.startsWith(MAGIC)) {
            throw damaged();
        }
        boolean isNew = !found.equals(start) || length < end;
        if (isNew) {
            PrivateFiles.syncDirectory(file);
            values.clear();
            start = found;
            end = START;
        }
        if (isNew || length > end) {
            end += replay(read(data, end, (int) (length - end)), isNew);
            // Reading leaves the time of the file, which tells the newest of several copies.
            if (length != end) {
                data.setLength(end);
            }
            data.getFD().sync();
        }
        if (isNew) {
            compactionBytes = Math.max(COMPACTION_BYTES_MIN, 4L * frame(values).length);
        }
    }

    private static Bytes read(RandomAccessFile data, long from, int length) throws IOException {
        byte[] bytes = new byte[length];
        data.seek(from);
        data.readFully(bytes);
        return Bytes.wrap(bytes);
    }

    /** Returns the length of the whole frames. The first frame of a file is never torn. */
    private int replay(Bytes frames, boolean hasFirst) throws IOException {
        int at = 0;
        while (isHead(frames, at) && frames.intAt(at) <= frames.size() - at - HEAD) {
            int next = at + HEAD + frames.intAt(at);
            Bytes body = frames.slice(at + HEAD, next);
            if (checksum(body) != frames.intAt(at + Integer.BYTES)) {
                if (next < frames.size()) {
                    throw damaged();
                }
                break;
            }
            try {
                for (Fields.Reader in = new Fields.Reader(body); in.hasMore(); ) {
                    set(in.bytes(), in.bytes());
                }
            } catch (IllegalArgumentException e) {
                throw damaged();
            }
            at = next;
        }
        if ((hasFirst && at == 0)
                || (!isHead(frames, at) && IntStream.range(at, frames.size()).anyMatch(i -> isHead(frames, i)))) {
            throw damaged();
        }
        return at;
    }

    private static boolean isHead(Bytes frames, int at) {
        return at + HEAD <= frames.size()
                && frames.intAt(at) >= 0
                && checksum(frames.slice(at, at + Long.BYTES)) == frames.intAt(at + Long.BYTES);
    }

    private static int checksum(Bytes bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.toArray());
        return (int) crc.getValue();
    }

    private static byte[] frame(Map<Bytes, Bytes> pairs) {
        Fields fields = new Fields();
        pairs.forEach((key, value) -> fields.add(key).add(value));
        Bytes body = fields.bytes();
        ByteBuffer out =
                ByteBuffer.allocate(HEAD + body.size()).putInt(body.size()).putInt(checksum(body));
        out.putInt(checksum(Bytes.wrap(Arrays.copyOf(out.array(), Long.BYTES))));
        return out.put(body.toArray()).array();
    }

    private void append(RandomAccessFile data) throws IOException {
        if (changed.isEmpty()) {
            return;
        }
        byte[] frame = frame(changed);
        try {
            data.seek(end);
            data.write(frame);
            data.getFD().sync();
        } catch (IOException e) {
            data.setLength(end);
            throw e;
        }
        end += frame.length;
    }

    /** A failure loses nothing, and the next change tries again. */
    private void compact() throws IOException {
        if (end > compactionBytes) {
            rewrite();
        }
    }

    private void rewrite() throws IOException {
        byte[] generation = new byte[Long.BYTES];
        RANDOM.nextBytes(generation);
        PrivateFiles.rewrite(
                file,
                MAGIC.concat(Bytes.wrap(generation))
                        .concat(Bytes.wrap(frame(values)))
                        .toArray());
    }
}
