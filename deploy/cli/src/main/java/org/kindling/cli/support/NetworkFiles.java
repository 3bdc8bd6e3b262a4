package org.kindling.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/** Reads and writes network specs. */
public final class NetworkFiles {
    /** File name of a network spec in canonical encoding. */
    public static final String SPEC_FILE = NetworkDirectory.SPEC_FILE;

    /** File name of the invitation for the founders' own peers. */
    public static final String FOUNDERS_FILE = "founders.capsule";

    private NetworkFiles() {}

    public static void write(Path directory, NetworkSpec spec) {
        String permissions = spec.membership().isPrivate() ? NewFile.PRIVATE : NewFile.PUBLIC;
        NewFile.write(directory.resolve(SPEC_FILE), LedgerCodec.encode(spec), permissions);
    }

    /** The invitation beside the network spec, with which the founders' own peers become members. */
    public static Optional<Path> foundersInvitation(Path network) {
        return Optional.of(network.resolve(FOUNDERS_FILE)).filter(Files::isRegularFile);
    }

    /** Reads a network spec from a file, or from the directory that contains it. */
    public static NetworkSpec read(Path path) {
        Path file = Files.isDirectory(path) ? path.resolve(SPEC_FILE) : path;
        try {
            return LedgerReader.networkSpec(TextFile.bytes(file, LedgerReader.SPEC_BYTES_MAX));
        } catch (TextFile.NotText e) {
            throw new CommandFailed(ExitCode.REFUSED, "'" + file + "' is not a network spec: " + e.getMessage(), e);
        } catch (IOException e) {
            String what = e instanceof NoSuchFileException
                    ? "'; create one with: kindling network create NAME --out DIR"
                    : "': " + FileFailure.reason(e);
            throw new CommandFailed(ExitCode.USAGE, "cannot read a network spec from '" + file + what, e);
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file + "' is not a network spec that this version of kindling reads (" + e.getMessage()
                            + "); use the version that created it, or create one with: kindling network create NAME"
                            + " --out DIR",
                    e);
        }
    }
}
