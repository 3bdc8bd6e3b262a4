package org.kindling.peer.shell.disk.index;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.kindling.files.FileAccess;
import org.mapdb.volume.ByteBufferVol;
import org.mapdb.volume.FileChannelVol;
import org.mapdb.volume.Volume;

/**
 * A memory-mapped file for MapDB, in slices of one mebibyte, whose disk space is reserved before it is mapped.
 *
 * <p>Rationale: MapDB reads and writes many small parts for each entry; through a file channel each is a system call,
 * and an entry costs seventeen times the CPU time. MapDB's own mapped file is not used, because writing to a mapped
 * page without disk space is a fault of the JVM, not an exception.
 */
final class ReservedVolume extends ByteBufferVol {
    private static final int SLICE_SHIFT = 20;
    /** Rationale: Linux caches and maps the bytes of one write as a whole, and the JVM keeps a buffer of its size. */
    private static final int ZEROS_BYTES = 32 * 1024;

    private final Path path;
    private final FileChannel channel;

    private ReservedVolume(Path path, FileChannel channel) {
        super(/* readOnly= */ false, SLICE_SHIFT, /* cleanerHackEnabled= */ false);
        this.path = path;
        this.channel = channel;
        this.slices = new ByteBuffer[0];
    }

    /** On Windows the file is not mapped: it could not be deleted until the garbage collector has ended the mapping. */
    static Volume open(Path file) throws IOException {
        if (FileAccess.isOnWindows(file)) {
            return new FileChannelVol(file.toFile(), /* readOnly= */ false, /* fileLockWait= */ 0, SLICE_SHIFT, 0);
        }
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        ReservedVolume volume = new ReservedVolume(file, channel);
        try {
            volume.ensureAvailable(channel.size());
            return volume;
        } catch (UncheckedIOException e) {
            channel.close();
            throw e.getCause();
        }
    }

    @Override
    public void ensureAvailable(long offset) {
        int needed = Math.toIntExact((offset + sliceSize - 1) >>> SLICE_SHIFT);
        if (needed <= slices.length) {
            return;
        }
        growLock.lock();
        try {
            ByteBuffer[] grown = Arrays.copyOf(slices, needed);
            for (int slice = slices.length; slice < needed; slice++) {
                long start = (long) slice << SLICE_SHIFT;
                writeZeros(channel.size(), start + sliceSize);
                grown[slice] = channel.map(FileChannel.MapMode.READ_WRITE, start, sliceSize);
            }
            slices = grown;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            growLock.unlock();
        }
    }

    private void writeZeros(long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
        long at = from;
        while (at < to) {
            at += channel.write(zeros.clear().limit((int) Math.min(ZEROS_BYTES, to - at)), at);
        }
    }

    /** Clears large ranges through the file, so that pages that are never used are not mapped. */
    @Override
    public void clear(long from, long to) {
        if (to - from < ZEROS_BYTES) {
            super.clear(from, to);
            return;
        }
        try {
            writeZeros(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void truncate(long size) {
        // The rest of the last slice stays: other parts of it may still be mapped.
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        slices = new ByteBuffer[0];
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void sync() {
        // The files of the index are never trusted after a crash.
    }

    @Override
    public long length() {
        return (long) slices.length << SLICE_SHIFT;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public File getFile() {
        return path.toFile();
    }

    @Override
    public boolean getFileLocked() {
        return false;
    }
}
