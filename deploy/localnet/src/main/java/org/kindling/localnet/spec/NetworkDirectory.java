package org.kindling.localnet.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.files.FileFailure;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;

/** The files in the directory of a network. */
public final class NetworkDirectory {
    public static final String SPEC_FILE = "network.spec";

    private NetworkDirectory() {}

    /** Writes the spec of a development network, unless the directory has one. */
    public static void writeSpecIfAbsent(Path directory, NetworkSpec spec) {
        Path file = directory.resolve(SPEC_FILE);
        try {
            if (Files.notExists(file)) {
                Files.write(file, LedgerCodec.encode(spec));
            }
        } catch (IOException e) {
            throw new StartFailed("'" + file + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }
}
