package org.kindling.peer.shell.disk.store;

import java.nio.file.Path;
import java.util.Optional;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/** The network spec in a data directory, read while a peer uses the directory. */
public final class SpecFile {
    private SpecFile() {}

    /** Empty if there is none, or if it is damaged. */
    public static Optional<NetworkSpec> read(Path folder) {
        Optional<byte[]> content = new SmallFile(folder.resolve(FolderInventory.SPEC), report -> {}).read();
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(LedgerReader.networkSpec(content.get()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
