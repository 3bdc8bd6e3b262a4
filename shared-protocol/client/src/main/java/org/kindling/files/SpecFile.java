package org.kindling.files;

import java.nio.file.Path;
import java.util.Optional;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/** The network spec in a data directory, read while a peer uses the directory. */
public final class SpecFile {
    /** The name of the file in a data directory. */
    public static final String NAME = "network.spec";

    private SpecFile() {}

    /** Empty if there is none, or if it is damaged. */
    public static Optional<NetworkSpec> read(Path directory) {
        Optional<byte[]> content = ChecksummedFile.content(directory.resolve(NAME))
                .or(() -> ChecksummedFile.content(directory.resolve(NAME + ChecksummedFile.OLD)));
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(LedgerReader.networkSpec(content.get()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
