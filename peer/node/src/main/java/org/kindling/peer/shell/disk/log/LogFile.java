package org.kindling.peer.shell.disk.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The file operations that a log needs.
 *
 * <p>Rationale: tests implement this interface to simulate lost unsynced writes and disk failures, which an operating
 * system does not produce on request.
 */
public interface LogFile extends Closeable {
    /** Opens an existing file for reading and writing. */
    interface Opener {
        LogFile open(Path path) throws IOException;
    }

    /**
     * Fills the rest of the buffer from this position; any thread.
     *
     * @return number of bytes read, fewer than requested only at the end of the file
     */
    int read(ByteBuffer into, long at) throws IOException;

    /** Writes all the rest of the buffer at this position. */
    void write(ByteBuffer from, long at) throws IOException;

    /** Returns once everything written is on the disk. */
    void force() throws IOException;

    void truncate(long size) throws IOException;

    long size() throws IOException;
}
