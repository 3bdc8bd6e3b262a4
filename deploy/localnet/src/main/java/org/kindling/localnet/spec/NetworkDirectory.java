package org.kindling.localnet.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/** The files in the directory of a network. */
public final class NetworkDirectory {
    public static final String SPEC_FILE = "network.spec";

    private NetworkDirectory() {}

    /** The data directory of a peer. Peers are counted from 0, their directories from 1. */
    public static Path peer(Path directory, int number) {
        return directory.resolve("peer-" + (number + 1));
    }

    /** The wallet file of a development account, counted from 0. */
    public static Path wallet(Path directory, int account) {
        return directory.resolve("dev-" + (account + 1) + ".wallet");
    }

    /** Empty if the directory has no network yet. */
    public static Optional<NetworkSpec> readSpec(Path directory) {
        Path file = directory.resolve(SPEC_FILE);
        try {
            return Files.notExists(file)
                    ? Optional.empty()
                    : Optional.of(LedgerReader.networkSpec(TextFile.bytes(file, LedgerReader.SPEC_BYTES_MAX)));
        } catch (IOException | MalformedException e) {
            throw new StartFailed(
                    "'" + file + "' cannot be read: " + FileFailure.reason(e) + "; choose an empty directory", e);
        }
    }

    /** Writes the spec of a development network, unless the directory has one. */
    public static void writeSpecIfAbsent(Path directory, NetworkSpec spec) {
        Path file = directory.resolve(SPEC_FILE);
        try {
            if (Files.notExists(file)) {
                Files.createDirectories(directory);
                Files.write(file, LedgerCodec.encode(spec));
            }
        } catch (IOException e) {
            throw new StartFailed("'" + file + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }
}
