package org.kindling.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.kindling.protocol.crypto.Hash;

/** The hash of a file, as a notarisation stores it. */
public final class FileHash {
    private FileHash() {}

    /** Reads the file in pieces, because it may be larger than memory. */
    public static Hash sha256(Path file) throws IOException {
        return sha256(file, Long.MAX_VALUE);
    }

    /** @throws TextFile.NotText after more bytes than these, as from a device that never ends */
    public static Hash sha256(Path file, long bytesMax) throws IOException {
        long left = bytesMax;
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest sha256 = newDigest();
            byte[] buffer = new byte[1 << 16];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                left -= length;
                if (left < 0) {
                    throw new TextFile.NotText(
                            "it is longer than " + (bytesMax >> 20) + " MiB; save it to a file first");
                }
                sha256.update(buffer, 0, length);
            }
            return Hash.of(sha256.digest());
        }
    }

    /** SHA-256, for a file that is hashed while it is read or written. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
