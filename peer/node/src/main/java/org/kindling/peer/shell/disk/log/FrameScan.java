package org.kindling.peer.shell.disk.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.MalformedException;

/**
 * Reads a log from start to end and finds all intact frames.
 *
 * <p>Damage is skipped by searching for the next intact frame. Damage with no intact frame behind it, or within the
 * newest batch, is a torn tail: the log ends where it begins, so that what is kept is always a prefix of what was
 * written. Damage before the newest batch was synced once, so it is corruption: a gap, and the frames behind it count.
 *
 * @param <T> decoded content of a frame
 */
public final class FrameScan<T> {
    private static final int WINDOW_BYTES = 1 << 20;

    /** Decodes the content of a frame. */
    public interface Reading<T> {
        T read(byte[] content) throws MalformedException;
    }

    /** An intact frame and its decoded content. */
    public record Found<T>(LogFrame.Place place, long batch, T content) {}

    /** A range without an intact frame; {@code to} is exclusive. */
    record Gap(long from, long to) {}

    /**
     * The contents of a log.
     *
     * @param end position for the next frame; what lies behind is a torn tail
     * @param gaps corrupted ranges before the end
     */
    public record Result<T>(List<Found<T>> frames, List<Gap> gaps, long end) {}

    private final LogFile file;
    private final long size;
    private final long salt;
    private final int marker;
    private final int contentMax;
    private final long start;
    private final Reading<T> reading;
    private final List<Found<T>> frames = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private byte[] window;
    private long windowStart;
    private int windowLength;

    /** @param start position of the first frame to read */
    public FrameScan(LogFile file, long salt, int contentMax, long start, Reading<T> reading) throws IOException {
        this.file = file;
        this.size = file.size();
        this.salt = salt;
        this.marker = LogFrame.marker(salt);
        this.contentMax = contentMax;
        this.start = start;
        this.reading = reading;
        this.window = new byte[(int) Math.min(size, Math.max(WINDOW_BYTES, contentMax + LogFrame.HEADER_BYTES))];
    }

    /** @throws MalformedException if an intact frame cannot be decoded, because a later version wrote it */
    public Result<T> run() throws IOException, MalformedException {
        long position = start;
        while (position < size) {
            Found<T> found = frameAt(position);
            if (found == null) {
                long next = nextFrame(position);
                gaps.add(new Gap(position, next));
                position = next;
            } else {
                frames.add(found);
                position = found.place().end();
            }
        }
        return withoutTornTail();
    }

    /** Receives frames while they are read. */
    public interface Sink<T> {
        void accept(Found<T> frame) throws IOException;
    }

    /** Reads up to the first damage, or to the end, and keeps nothing in memory. */
    public void forEachIntact(Sink<T> sink) throws IOException, MalformedException {
        for (Found<T> found = frameAt(start);
                found != null;
                found = frameAt(found.place().end())) {
            sink.accept(found);
        }
    }

    private Result<T> withoutTornTail() {
        long newestBatch = frames.isEmpty() ? start : frames.getLast().batch();
        long end = size;
        for (Gap gap : gaps) {
            if (gap.from() >= newestBatch || gap.to() == size) {
                end = gap.from();
                break;
            }
        }
        long cut = end;
        frames.removeIf(frame -> frame.place().offset() >= cut);
        gaps.removeIf(gap -> gap.from() >= cut);
        return new Result<>(frames, gaps, end);
    }

    private long nextFrame(long damaged) throws IOException, MalformedException {
        for (long position = damaged + 1; position + LogFrame.HEADER_BYTES <= size; position++) {
            position = nextMarker(position);
            if (position < size && frameAt(position) != null) {
                return position;
            }
        }
        return size;
    }

    private long nextMarker(long from) throws IOException {
        for (long position = from; position + LogFrame.HEADER_BYTES <= size; position++) {
            int at = windowIndex(position, Integer.BYTES);
            if (window[at] == (byte) (marker >>> 24) && intAt(at) == marker) {
                return position;
            }
        }
        return size;
    }

    private @Nullable Found<T> frameAt(long position) throws IOException, MalformedException {
        if (position + LogFrame.HEADER_BYTES > size) {
            return null;
        }
        int length = intAt(windowIndex(position, LogFrame.HEADER_BYTES) + 4);
        if (length < 0 || length > contentMax || position + LogFrame.HEADER_BYTES + length > size) {
            return null;
        }
        int at = windowIndex(position, LogFrame.HEADER_BYTES + length);
        long batch = ByteBuffer.wrap(window).getLong(at + 8);
        if (batch < LogHeader.BYTES || batch > position || !LogFrame.isIntact(window, at, length, salt, position)) {
            return null;
        }
        byte[] content = new byte[length];
        System.arraycopy(window, at + LogFrame.HEADER_BYTES, content, 0, length);
        return new Found<>(new LogFrame.Place(position, length), batch, reading.read(content));
    }

    private int intAt(int at) {
        return ByteBuffer.wrap(window).getInt(at);
    }

    /** The index in the window of these bytes of the file, which must exist. */
    private int windowIndex(long position, int length) throws IOException {
        if (position < windowStart || position + length > windowStart + windowLength) {
            if (length > window.length) {
                window = new byte[length];
            }
            int wanted = (int) Math.min(window.length, size - position);
            windowLength = file.read(ByteBuffer.wrap(window, 0, wanted), position);
            windowStart = position;
            if (windowLength < length) {
                throw new IOException("the log ended at " + (position + windowLength) + " while it was being read");
            }
        }
        return (int) (position - windowStart);
    }
}
