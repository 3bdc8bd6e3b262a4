package org.kindling.cli.tracker;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.FatalErrors;
import org.kindling.cli.lifecycle.MemoryBudget;
import org.kindling.cli.lifecycle.RequestFile;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.monitor.Monitoring;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.ListenFailure;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.cluster.ClusterOptions;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.ServedNetworks.Choice;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a tracker apart from its address and its directory, and the tracker that they describe. */
public final class TrackerOption {
    /** Rationale: a tracker serves no files, and the temporary directory may be read-only. */
    private static final FileSystemOptions WITHOUT_FILE_CACHE =
            new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--only",
            paramLabel = "NETWORK",
            split = ",",
            description =
                    "Serve only these networks, as Kindling networks and as BitTorrent swarms: ids or network specs,"
                            + " separated by commas; also torrents by their info-hash, 40 hexadecimal digits"
                            + " (default: the list in --data, or every network).")
    private @Nullable List<String> only;

    @Option(
            names = "--blocklist",
            paramLabel = "FILE",
            split = ",",
            description =
                    "Refuse the torrents whose info-hashes are in this file, one per line; repeatable; read again on SIGHUP"
                            + " (default: none).")
    private List<Path> blocklists = List.of();

    @Option(
            names = "--admin",
            paramLabel = "HOST:PORT",
            description =
                    "Address of the admin API for 'kindling tracker networks' (default: with --data a free port on"
                            + " loopback, otherwise none).")
    private @Nullable String admin;

    @Option(names = "--no-udp", description = "Do not serve the UDP tracker protocol (BEP 15) at the same port number.")
    private boolean isWithoutUdp;

    @Option(
            names = "--no-signalling",
            description = "Do not introduce peers behind NAT to each other; they then need a reachable peer to meet.")
    private boolean isWithoutSignalling;

    @Mixin
    private CertificateOption certificate;

    @Mixin
    private ProxyOption proxies;

    @Mixin
    private ClusterOption cluster;

    private Monitoring monitoring = Monitoring.off();

    /**
     * Where a tracker runs.
     *
     * @param data its data directory; without one nothing is stored
     * @param option the one that has named the address
     */
    public record Place(@Nullable Path data, HostPort at, String option) {}

    /** @param served which networks it serves, in words */
    public record Running(
            Tracker tracker,
            Optional<TrackerAdministration.Opened> administration,
            String served,
            Optional<String> metrics) {}

    /** Has the next run report to this listener. */
    public void reportTo(Monitoring listener) {
        monitoring = listener;
    }

    /** Starts the tracker, and stops it when {@code whileRunning} returns. */
    public void run(Place place, Printer printer, Consumer<Running> whileRunning) {
        // An invalid address is refused before the directory is locked.
        adminAt();
        Choice whitelist = only == null ? null : whitelist(only);
        ClusterOptions clusterOptions = cluster.options();
        FatalErrors.watch(clusterOptions);
        Blocklist blocklist = Blocklist.read(blocklists);
        try (TrackerAdministration administration = TrackerAdministration.of(place.data(), whitelist)) {
            administration.served().block(blocklist.torrents());
            if (!blocklists.isEmpty()) {
                printer.message(blocklist.describe());
            }
            run(
                    administration,
                    MemoryBudget.of(command)
                            .fit(
                                    options(place, clusterOptions),
                                    blocklist.torrents().size()),
                    place,
                    printer,
                    whileRunning);
        }
    }

    private static Choice whitelist(List<String> only) {
        List<NetworkId> networks = new ArrayList<>();
        List<InfoHash> torrents = new ArrayList<>();
        for (String one : only) {
            if (one.strip().matches("[0-9a-fA-F]{40}")) {
                torrents.add(new InfoHash(Bytes.fromHex(one.strip().toLowerCase(Locale.ROOT))));
            } else if (one.strip().matches("[0-9a-fA-F]{8,63}") && !Files.exists(Path.of(one))) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--only contains '" + one + "' with " + one.strip().length()
                                + " hexadecimal digits; a network id has 64, the info-hash of a torrent 40");
            } else {
                networks.add(NetworkName.id(one));
            }
        }
        return Choice.only(networks).withTorrents(torrents);
    }

    private void run(
            TrackerAdministration administration,
            TrackerOptions options,
            Place place,
            Printer printer,
            Consumer<Running> whileRunning) {
        ShutdownSignal.prepare();
        Vertx vertx =
                Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setFileSystemOptions(WITHOUT_FILE_CACHE));
        try {
            Tracker tracker = Await.result(
                    Tracker.start(vertx, options.serving(administration.served())), "the tracker did not start");
            Optional<TrackerAdministration.Opened> opened = administer(administration, tracker, adminAt());
            administration.storeRequested(printer);
            HangupSignal.handle(() -> reload(administration, tracker, text -> printer.message("SIGHUP: " + text)));
            Optional<Stopper> reloads = Optional.ofNullable(place.data())
                    .map(data -> new RequestFile(data.resolve("reload"))
                            .watch("reload-request", () -> reload(administration, tracker, printer::message)));
            Optional<Stopper> watch = Optional.ofNullable(place.data())
                    .map(directoryPath -> new StopRequest(directoryPath).watch(ShutdownSignal::terminate));
            monitoring.during(
                    () -> new MonitoredTracker(tracker),
                    () -> whileRunning.accept(
                            new Running(tracker, opened, administration.describe(), monitoring.url())));
            watch.ifPresent(Stopper::stop);
            reloads.ifPresent(Stopper::stop);
            Await.result(tracker.close(), "the tracker did not stop");
        } catch (StartFailed e) {
            throw failure(e, place.option(), place.at());
        } finally {
            Await.result(vertx.close(), "the event loops did not stop");
        }
    }

    /** Reads all files again that may change while the tracker runs. */
    private void reload(TrackerAdministration administration, Tracker tracker, Consumer<String> report) {
        if (administration.isStored()) {
            administration.reload(tracker, report);
        } else if (!certificate.isGiven() && blocklists.isEmpty()) {
            report.accept("nothing to read again without --data, --blocklist or --tls-certificate");
        }
        if (!blocklists.isEmpty()) {
            block(administration.served(), tracker, report);
        }
        try {
            Await.result(tracker.renewCertificate(), "the old certificate stays")
                    .ifPresent(report);
        } catch (StartFailed invalid) {
            report.accept(String.valueOf(invalid.getMessage()));
        }
    }

    private void block(ServedNetworks served, Tracker tracker, Consumer<String> report) {
        try {
            Blocklist blocklist = Blocklist.read(blocklists);
            Await.result(tracker.block(served, blocklist.torrents()), "the tracker did not take over its blocklist");
            report.accept(blocklist.describe());
        } catch (CommandFailed | StartFailed invalid) {
            report.accept("the old blocklist stays: " + invalid.getMessage());
        }
    }

    private static Optional<TrackerAdministration.Opened> administer(
            TrackerAdministration administration, Tracker tracker, @Nullable HostPort adminAt) {
        try {
            return administration.open(tracker, adminAt);
        } catch (StartFailed e) {
            throw failure(e, "--admin", adminAt == null ? new HostPort("127.0.0.1", 0) : adminAt);
        }
    }

    private static CommandFailed failure(StartFailed cause, String option, HostPort at) {
        String message =
                ListenFailure.message(cause, option, at.host(), at.port()).orElse(String.valueOf(cause.getMessage()));
        return new CommandFailed(ExitCode.FAILED, message, cause);
    }

    private @Nullable HostPort adminAt() {
        return admin == null ? null : HostPort.parse(admin, "--admin");
    }

    private TrackerOptions options(Place place, ClusterOptions clusterOptions) {
        Path data = place.data();
        TrackerOptions standard = TrackerOptions.standard();
        TrackerOptions carried = isWithoutUdp ? standard.withoutUdp() : standard;
        TrackerOptions enabled = isWithoutSignalling ? carried.withoutSignalling() : carried;
        TrackerOptions keyed = data == null ? enabled : enabled.with(TrackerKey.in(data, standard.key()));
        return certificate
                .in(proxies.in(keyed))
                .with(clusterOptions)
                .listeningOn(place.at().host(), place.at().port());
    }
}
