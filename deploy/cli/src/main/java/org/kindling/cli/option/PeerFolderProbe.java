package org.kindling.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.store.PeerFolder;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;

/** Checks a data directory before a peer starts, so that each error has its own exit code. */
public final class PeerFolderProbe {
    private PeerFolderProbe() {}

    /** Rejects a path that is a file. */
    public static void rejectFile(Path folder) {
        if (Files.isRegularFile(folder)) {
            throw new CommandFailed(ExitCode.USAGE, "--data is '" + folder + "', which is not a directory");
        }
    }

    private static void rejectNewerFormats(Path folder) {
        try {
            PeerFolder.requireKnownFormats(folder);
        } catch (NewerFormat e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            // The peer reports the reason when it starts.
        }
    }

    /** Rejects a directory that this user may not read and write. */
    public static void rejectForbidden(Path folder) {
        FileFailure.hidden(folder).ifPresent(reason -> {
            throw new CommandFailed(ExitCode.FAILED, "'" + folder + "' cannot be used: " + reason);
        });
        boolean isUsable = Files.isReadable(folder) && Files.isWritable(folder) && Files.isExecutable(folder);
        if (Files.isDirectory(folder) && !isUsable) {
            throw new CommandFailed(ExitCode.FAILED, FileFailure.forbidden(folder));
        }
    }

    /**
     * Rejects options that name no network, or another one than that of the data directory.
     *
     * @return the network spec; empty if it must be fetched first
     */
    public static Optional<NetworkSpec> requireNetwork(PeerOptions options) {
        rejectFile(options.folder());
        rejectForbidden(options.folder());
        rejectNewerFormats(options.folder());
        List<NetworkId> given = new ArrayList<>();
        options.spec().map(NetworkSpec::id).ifPresent(given::add);
        options.capsule().map(Capsule::network).ifPresent(given::add);
        boolean hasNetwork = Files.exists(options.folder().resolve(NetworkFiles.SPEC_FILE));
        if (given.isEmpty() && !hasNetwork) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + options.folder()
                            + "' does not belong to a network yet; name one with --network DIR or --join CAPSULE");
        }
        Optional<NetworkSpec> storedSpec = hasNetwork ? storedSpec(options.folder()) : Optional.empty();
        for (NetworkId id : given) {
            if (storedSpec.isPresent() && !storedSpec.get().id().equals(id)) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + options.folder() + "' belongs to network '"
                                + storedSpec.get().name() + "' ("
                                + storedSpec.get().id() + "), not to " + id
                                + "; choose another data directory");
            }
        }
        return storedSpec.or(options::spec);
    }

    /** Empty if the directory cannot be read; the peer then reports the reason when it starts. */
    private static Optional<NetworkSpec> storedSpec(Path folder) {
        try (PeerFolder peerFolder = PeerFolder.open(folder, report -> {})) {
            return peerFolder.networkSpec();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
