package org.kindling.peer.boundary.file;

import java.util.List;
import java.util.Optional;

/** The part of a disk that holds the contents of files. Thread-safe. Each method may throw {@link Failed}. */
public interface Volume {

    /** The names of all files, in any order. */
    List<String> names();

    /** What may still be written to the whole disk. */
    long freeBytes();

    /** Opens a file for reading; empty if there is none. */
    Optional<Handle> open(String name);

    /** Opens a file for reading and writing, and creates it if necessary. */
    Handle create(String name);

    /** Replaces a file of the new name. */
    void rename(String from, String to);

    /** Does nothing if there is no such file. */
    void delete(String name);

    /** An array with any content, for bytes that one link will send. */
    default byte[] borrow(int size) {
        return new byte[size];
    }

    /** These bytes of a link or an upload are not read again, so that the runtime may reuse an array of its own. */
    default void giveBack(byte[] bytes) {}

    /** An open file. What was never written reads as zeros. */
    interface Handle extends AutoCloseable {

        long length();

        /** Fills the array; false if the file ends before. */
        boolean read(long position, byte[] into);

        void write(long position, byte[] bytes);

        /** Afterwards, a power cut loses nothing that was written. */
        void sync();

        @Override
        void close();
    }

    /** The disk has refused; the message is for people. */
    final class Failed extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public Failed(String reason) {
            super(reason, null, false, false);
        }
    }
}
