package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.LastSigned;

/**
 * {@code backup.mark} in a copy made by {@link PeerBackup}: the validator key may have signed more than the copy knows.
 *
 * <p>Rationale: the record beside the wallet shows that too, unless it was restored from the same backup.
 *
 * <p>Empty until the first start from the copy, which writes the latest source and target slot that the copy knows. The
 * mark is valid until the key has signed later ones.
 */
public record BackupMark(Path file) {
    static final String NAME = "backup.mark";

    /** The mark in this data directory, which may have none. */
    public static BackupMark in(Path data) {
        return new BackupMark(data.resolve(NAME));
    }

    /** Marks the directory; also for one whose signatures are those of another key. */
    public void write() throws IOException {
        PrivateFiles.write(file, new byte[0]);
    }

    /**
     * Whether signatures may be missing from the data directory; removes a mark that is not valid any more.
     *
     * @param known what the directory knows as signed
     */
    public boolean isValid(LastSigned known) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        String signed = known.source() + " " + known.target() + "\n";
        String before = Files.readString(file, StandardCharsets.UTF_8);
        if (before.isEmpty()) {
            PrivateFiles.rewrite(file, signed.getBytes(StandardCharsets.UTF_8));
        } else if (!before.equals(signed)) {
            Files.delete(file);
            return false;
        }
        return true;
    }
}
