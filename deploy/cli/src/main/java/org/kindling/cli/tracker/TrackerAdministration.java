package org.kindling.cli.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.BearerToken;
import org.kindling.files.DirectoryLock;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.StartFailed;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.admin.AdminOptions;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.ServedNetworks.Choice;
import org.kindling.tracker.gate.HostNames;

/**
 * The networks that a tracker serves and the admin API to change them.
 *
 * <p>If the tracker has a data directory, it is locked until {@link #close}. It contains the stored list of networks,
 * and the URL and the token of the admin API.
 */
public final class TrackerAdministration implements AutoCloseable {
    /** The file that contains the URL of the running tracker's admin API. */
    public static final String URL_FILE = "admin.url";

    /** The file that contains the token of the admin API. */
    public static final String TOKEN_FILE = "admin.token";

    private final @Nullable LockedDirectory lockedDirectory;
    private final ServedNetworks served;
    private @Nullable Choice requested;
    private @Nullable Path temporary;

    private TrackerAdministration(
            @Nullable LockedDirectory lockedDirectory, Choice choice, @Nullable Choice requested) {
        this.lockedDirectory = lockedDirectory;
        this.served = new ServedNetworks(choice);
        this.requested = requested;
    }

    /** URL of the admin API, and the file with its token. */
    public record Opened(String url, Path token) {}

    /** A data directory, locked for this tracker. */
    private record LockedDirectory(
            Path directoryPath,
            DirectoryLock lock,
            @Nullable Choice stored) {
        /**
         * Locks the directory. The URL that a killed tracker left is deleted before the lock can be seen, because
         * another program may use its port now.
         */
        static LockedDirectory of(Path directoryPath) throws IOException {
            if (!Files.isDirectory(directoryPath)) {
                PrivateFiles.createDirectory(directoryPath);
            }
            if (!Files.exists(directoryPath.resolve(TOKEN_FILE))) {
                DirectoryLock.requireNoOtherFile(directoryPath);
            }
            DirectoryLock lock = DirectoryLock.take(
                    directoryPath, "tracker", () -> Files.deleteIfExists(directoryPath.resolve(URL_FILE)));
            try {
                return new LockedDirectory(
                        directoryPath,
                        lock,
                        new ServedFile(directoryPath).read().orElse(null));
            } catch (CommandFailed e) {
                lock.close();
                throw e;
            }
        }

        void store(Choice choice) throws IOException {
            new ServedFile(directoryPath).write(choice);
        }

        void release() throws IOException {
            Files.deleteIfExists(directoryPath.resolve(URL_FILE));
            lock.close();
        }
    }

    /**
     * Serves the requested networks, or else the stored ones, or else every network. The requested ones are stored once
     * the tracker runs.
     *
     * @param data the data directory; without one nothing is stored
     * @param requested a whitelist
     */
    static TrackerAdministration of(@Nullable Path data, @Nullable Choice requested) {
        if (data == null) {
            return new TrackerAdministration(null, requested == null ? Choice.open() : requested, null);
        }
        DirectoryProbe.rejectFile(data);
        try {
            LockedDirectory lockedDirectory = LockedDirectory.of(data);
            Choice stored = lockedDirectory.stored() == null ? Choice.open() : lockedDirectory.stored();
            return new TrackerAdministration(lockedDirectory, requested == null ? stored : requested, requested);
        } catch (DirectoryLock.InUse e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + data + "' cannot be used: " + FileFailure.reason(e), e);
        }
    }

    /** Whether the whitelist is in a file, which the operator may change. */
    boolean isStored() {
        return lockedDirectory != null;
    }

    ServedNetworks served() {
        return served;
    }

    /** Describes in words which networks are served. */
    String describe() {
        Choice choice = served.choice();
        return choice.isOpen()
                ? "serves every network"
                : "serves only " + Count.of(choice.listed().size(), "network")
                        + (choice.torrents().isEmpty()
                                ? ""
                                : " and " + Count.of(choice.torrents().size(), "torrent"));
    }

    /**
     * Starts the admin API, if there is a data directory or an address for it.
     *
     * @param at where to listen; if null, at a free port on loopback
     */
    Optional<Opened> open(Tracker tracker, @Nullable HostPort at) throws StartFailed {
        if (lockedDirectory == null && at == null) {
            return Optional.empty();
        }
        Path directoryPath =
                lockedDirectory == null ? Directories.temporary("tracker") : lockedDirectory.directoryPath();
        temporary = lockedDirectory == null ? directoryPath : null;
        HostPort address = at == null ? new HostPort("127.0.0.1", 0) : at;
        Path tokenFile = directoryPath.resolve(TOKEN_FILE);
        try {
            AdminOptions options = new AdminOptions(
                    new HostNames(address.host(), List.of()),
                    address.port(),
                    BearerToken.in(tokenFile, new SecureRandom()),
                    "the file " + TOKEN_FILE + ", whose path the tracker prints at its start",
                    served,
                    this::store);
            String url = Await.result(tracker.administer(options), "the admin API did not start");
            Draft.rewrite(directoryPath.resolve(URL_FILE), (url + "\n").getBytes(US_ASCII));
            return Optional.of(new Opened(url, tokenFile));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED, "'" + directoryPath + "' cannot be used: " + FileFailure.reason(e), e);
        }
    }

    /** Stores the requested networks once they are served, unless the operator has changed the list meanwhile. */
    synchronized void storeRequested(Printer printer) {
        Choice choice = requested;
        if (lockedDirectory == null || choice == null) {
            return;
        }
        try {
            lockedDirectory.store(choice);
            Choice before = lockedDirectory.stored();
            if (before != null && !before.equals(choice)) {
                printer.message("--only replaces the stored whitelist: it had "
                        + before.listed().size() + " networks, now "
                        + choice.listed().size());
            }
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'" + lockedDirectory.directoryPath() + "' cannot be used: " + FileFailure.reason(e),
                    e);
        }
    }

    /** Reads the stored whitelist again and serves it; an invalid one changes nothing. */
    synchronized void reload(Tracker tracker, Consumer<String> report) {
        if (lockedDirectory == null) {
            return;
        }
        try {
            Choice stored =
                    new ServedFile(lockedDirectory.directoryPath()).read().orElse(Choice.open());
            requested = null;
            Await.result(tracker.serve(served, stored), "the tracker did not take over its whitelist");
            report.accept(describe());
        } catch (CommandFailed | StartFailed invalid) {
            report.accept("nothing changed: " + invalid.getMessage());
        }
    }

    private synchronized void store(Choice choice) throws IOException {
        if (lockedDirectory != null) {
            lockedDirectory.store(choice);
            requested = null;
        }
    }

    /** Deletes the URL. Rationale: another program may listen on the port next, and must not receive the token. */
    @Override
    public void close() {
        try {
            if (lockedDirectory != null) {
                lockedDirectory.release();
            }
            if (temporary != null) {
                Directories.delete(temporary);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
