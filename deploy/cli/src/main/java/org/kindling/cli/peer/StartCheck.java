package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.files.NewerFormat;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;

/** Checks a data directory before a peer starts, so that each error has its own exit code. */
final class StartCheck {
    private StartCheck() {}

    /**
     * Rejects options that name no network, or another one than that of the data directory.
     *
     * @return the network spec; empty if it must be fetched first
     */
    static Optional<NetworkSpec> requireNetwork(PeerOptions options) {
        DirectoryProbe.rejectFile(options.directory());
        DirectoryProbe.rejectForbidden(options.directory());
        rejectNewerFormats(options.directory());
        List<NetworkId> given = new ArrayList<>();
        options.spec().map(NetworkSpec::id).ifPresent(given::add);
        options.capsule().map(Capsule::network).ifPresent(given::add);
        boolean hasNetwork = Files.exists(options.directory().resolve(NetworkFiles.SPEC_FILE));
        if (given.isEmpty() && !hasNetwork) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'" + options.directory()
                            + "' does not belong to a network yet; name one with --network DIR or --join CAPSULE");
        }
        Optional<NetworkSpec> storedSpec = hasNetwork ? storedSpec(options.directory()) : Optional.empty();
        for (NetworkId id : given) {
            if (storedSpec.isPresent() && !storedSpec.get().id().equals(id)) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + options.directory() + "' belongs to network '"
                                + storedSpec.get().name() + "' ("
                                + storedSpec.get().id() + "), not to " + id
                                + "; choose another data directory");
            }
        }
        return storedSpec.or(options::spec);
    }

    /** Empty if the directory cannot be read; the peer then reports the reason when it starts. */
    private static Optional<NetworkSpec> storedSpec(Path directory) {
        try (PeerFiles peerFiles = PeerFiles.open(directory, report -> {})) {
            return peerFiles.networkSpec();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void rejectNewerFormats(Path directory) {
        try {
            PeerFiles.requireKnownFormats(directory);
        } catch (NewerFormat e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            // The peer reports the reason when it starts.
        }
    }
}
