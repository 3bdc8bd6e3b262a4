package org.kindling.api.file;

/**
 * How much of a file a peer has.
 *
 * @param received the offset at which to continue; the size only once the file is verified and on disk
 */
public record UploadAnswer(long received) {

    /** The longest body of an upload to the operator's API. */
    public static final int BYTES_MAX = 4 << 20;

    /** The same at the public listener. */
    public static final int PUBLIC_BYTES_MAX = 1 << 20;
}
