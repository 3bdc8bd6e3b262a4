package org.kindling.client.file;

/** Told how far a call has come; by several threads, but by one at a time. */
@FunctionalInterface
public interface FileProgress {

    FileProgress NONE = (stage, done, total) -> {};

    /** What is counted. The stages of recording and uploading alternate. */
    enum Stage {
        /** Bytes that were read. */
        HASHING,
        /** Files whose record is in a block. */
        RECORDING,
        /** Bytes that the peer has. */
        UPLOADING,
        /** Files with enough copies. */
        COPYING,
        /** Bytes that are on this disk. */
        DOWNLOADING
    }

    void at(Stage stage, long done, long total);
}
