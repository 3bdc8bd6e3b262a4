package org.kindling.peer.shell.disk.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;

/**
 * An append-only file of checksummed frames, synced batch by batch.
 *
 * <p>One thread appends; any thread reads what a completed append has returned.
 *
 * <p>A write that fails (a full disk) leaves the log unchanged, and the next one may succeed. A sync that fails stops
 * the log for good. Rationale: after a failed fsync the kernel may have dropped what it could not write and report
 * success for the next fsync (Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020); only
 * reading the file again shows what it contains.
 */
public final class FrameLog implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path path;
    private final LogFile file;
    private final LogHeader header;
    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private long end;
    private volatile @Nullable String stopped;

    FrameLog(Path path, LogFile file, LogHeader header, long end) {
        this.path = path;
        this.file = file;
        this.header = header;
        this.end = end;
    }

    /**
     * Appends all items and syncs once.
     *
     * @param encoding encodes an item; called once for each, so that a long batch is never in memory as bytes
     * @return the place of each item's frame
     * @throws IOException if none of the items can be relied upon
     */
    public <T> List<LogFrame.Place> append(List<T> items, Function<T, LogFrame.Content> encoding) throws IOException {
        if (items.isEmpty()) {
            return List.of();
        }
        if (stopped != null) {
            throw new LogStoppedException(stopped);
        }
        List<LogFrame.Place> places = new ArrayList<>(items.size());
        write(items, encoding, places);
        try {
            file.force();
        } catch (IOException e) {
            throw stop("its sync failed", e);
        }
        end = places.getLast().end();
        return List.copyOf(places);
    }

    private <T> void write(List<T> items, Function<T, LogFrame.Content> encoding, List<LogFrame.Place> places)
            throws IOException {
        buffer.clear();
        long bufferAt = end;
        try {
            for (T item : items) {
                LogFrame.Content content = encoding.apply(item);
                if (buffer.remaining() < LogFrame.HEADER_BYTES + content.length()) {
                    bufferAt += flush(bufferAt);
                    makeRoom(LogFrame.HEADER_BYTES + content.length());
                }
                long offset = bufferAt + buffer.position();
                LogFrame.put(buffer, header.salt(), offset, end, content);
                places.add(new LogFrame.Place(offset, content.length()));
            }
            flush(bufferAt);
        } catch (IOException e) {
            restore(e);
            throw new IOException("cannot write to " + path + ": " + e.getMessage(), e);
        }
    }

    /** Allocates some more, so that a slightly larger frame needs no new buffer. */
    private void makeRoom(int bytes) {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes + BUFFER_BYTES);
        }
    }

    private int flush(long at) throws IOException {
        buffer.flip();
        int count = buffer.remaining();
        file.write(buffer, at);
        buffer.clear();
        return count;
    }

    /**
     * Syncs at once. Rationale: otherwise a power cut during the next append may leave frames of this one in its place.
     */
    private void restore(IOException cause) throws IOException {
        try {
            file.truncate(end);
            file.force();
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw stop("the remains of a failed write cannot be removed", cause);
        }
    }

    private IOException stop(String why, IOException cause) {
        String text = path + " accepts no more writes until the peer is restarted: " + why + " (" + cause.getMessage()
                + "); check the disk";
        stopped = text;
        return new LogStoppedException(text, cause);
    }

    /** The content at a place returned by an append or a scan; empty if it has changed since. */
    public Optional<byte[]> read(LogFrame.Place place) throws IOException {
        byte[] frame = new byte[LogFrame.HEADER_BYTES + place.length()];
        int count = file.read(ByteBuffer.wrap(frame), place.offset());
        return content(frame, count, 0, place);
    }

    private Optional<byte[]> content(byte[] bytes, int count, int from, LogFrame.Place place) {
        int start = from + LogFrame.HEADER_BYTES;
        int end = start + place.length();
        return end <= count && LogFrame.isIntact(bytes, from, place.length(), header.salt(), place.offset())
                ? Optional.of(Arrays.copyOfRange(bytes, start, end))
                : Optional.empty();
    }

    /** Receives the content at a place; empty if it has changed since. */
    public interface Reader {
        void read(LogFrame.Place place, Optional<byte[]> content) throws IOException;
    }

    /** As {@link #read} for many places in ascending order, with few reads of the file. */
    public void readAll(Collection<LogFrame.Place> places, Reader reader) throws IOException {
        byte[] window = new byte[BUFFER_BYTES];
        long windowStart = 0;
        int count = 0;
        for (LogFrame.Place place : places) {
            if (place.offset() < windowStart || place.end() > windowStart + count) {
                int bytes = LogFrame.HEADER_BYTES + place.length();
                window = window.length < bytes ? new byte[bytes] : window;
                windowStart = place.offset();
                count = file.read(ByteBuffer.wrap(window), windowStart);
            }
            reader.read(place, content(window, count, (int) (place.offset() - windowStart), place));
        }
    }

    /** The beginning of the content at a place, without a check. */
    public byte[] readStart(LogFrame.Place place, int most) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(most, place.length()));
        file.read(buffer, place.offset() + LogFrame.HEADER_BYTES);
        return buffer.array();
    }

    /** A scan of this file from a position on. */
    public <T> FrameScan<T> scan(long from, int contentMax, FrameScan.Reading<T> reading) throws IOException {
        return new FrameScan<>(file, header.salt(), contentMax, from, reading);
    }

    public long size() throws IOException {
        return file.size();
    }

    /** The random number in the file's header, which no other log has. */
    public long salt() {
        return header.salt();
    }

    /** Whether a failed sync has stopped this log. */
    public boolean isStopped() {
        return stopped != null;
    }

    public Path path() {
        return path;
    }

    /** Truncates the file to the end of the last valid frame. */
    void cutTail() throws IOException {
        Check.invariant(end >= LogHeader.BYTES, "a log cannot end at %s", end);
        file.truncate(end);
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
