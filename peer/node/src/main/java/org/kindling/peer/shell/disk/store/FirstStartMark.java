package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.kindling.files.FileAccess;
import org.kindling.peer.core.voting.SigningHistory;
import org.kindling.protocol.crypto.Hash;

/**
 * Evidence that a new validator key has never signed: a {@link SignerFile} of no network, which the first start
 * replaces.
 *
 * <p>It names itself as the file system does, and the time at which it was written. Rationale: a copy must not
 * count, because the original may have been started since. It expires, because a copy may have been started instead.
 */
public final class FirstStartMark {
    private static final String NO_NETWORK = "0";
    private static final long WRITE_MILLIS_MAX = 60_000;

    private FirstStartMark() {}

    public static void write(Path file) throws IOException {
        Files.createFile(file);
        // In place, because a replacement would be another file.
        Files.writeString(file, String.join(" ", NO_NETWORK, identity(file), System.currentTimeMillis() + "\n"));
    }

    /** Whether this record is such a mark, valid or not, and so names no directory. */
    public static boolean isMark(SignerFile record) {
        return record.network().equals(NO_NETWORK);
    }

    /** False also where the first start could not remove the mark. */
    public static boolean isValid(Path file, long nowMillis) throws IOException {
        Optional<SignerFile> mark = SignerFile.read(file)
                .filter(record -> isMark(record) && record.directory().matches("[0-9]{1,18}"));
        if (mark.isEmpty()
                || !mark.get().node().equals(identity(file))
                || !Files.isWritable(file.toAbsolutePath().getParent())) {
            return false;
        }
        long writtenMillis = Long.parseLong(mark.get().directory());
        return Math.abs(FileAccess.arrival(file).toMillis() - writtenMillis) <= WRITE_MILLIS_MAX
                && nowMillis - writtenMillis <= SigningHistory.FOUNDING_MILLIS;
    }

    /** Survives a move within a file system. */
    private static String identity(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return Hash.sha256(String.valueOf(key == null ? FileAccess.arrival(file) : key)
                        .getBytes(StandardCharsets.UTF_8))
                .hex();
    }
}
