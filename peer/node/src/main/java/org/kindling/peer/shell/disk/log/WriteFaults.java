package org.kindling.peer.shell.disk.log;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.peer.boundary.StorageFault;

/** Finds out why a write failed. Rationale: Java reports a full disk as text in the language of the system only. */
public final class WriteFaults {
    /** With less usable space a disk counts as full: the largest batch may not fit. */
    private static final long USABLE_BYTES_MIN = 4 << 20;

    private WriteFaults() {}

    /** @param directory where the write failed */
    public static StorageFault of(Exception failure, Path directory) {
        if (failure instanceof LogStoppedException) {
            return StorageFault.NEEDS_RESTART;
        }
        try {
            FileStore disk = Files.getFileStore(directory);
            if (disk.isReadOnly()) {
                return StorageFault.READ_ONLY;
            }
            return disk.getUsableSpace() < USABLE_BYTES_MIN ? StorageFault.DISK_FULL : StorageFault.OTHER;
        } catch (IOException e) {
            return StorageFault.OTHER;
        }
    }
}
