package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What a backup copies for a service, besides the files that lie directly in the data directory. The peer may run. */
public interface ServiceFiles {

    /** Files in folders of the data directory that every backup needs. */
    default List<Path> backupFiles(Path data) throws IOException {
        return List.of();
    }

    /** Those that a backup may leave out, because a restored peer can fetch them from others. */
    default List<Path> bulkFiles(Path data) throws IOException {
        return List.of();
    }
}
