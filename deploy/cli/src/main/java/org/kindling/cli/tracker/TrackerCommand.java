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
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.option.VerboseOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.ListenFailure;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.cluster.ClusterOptions;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.ServedNetworks.Choice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling tracker}: runs a tracker. */
@Command(
        name = "tracker",
        description = {
            "Run a tracker until Ctrl-C or SIGTERM.",
            "It stores only its key and the list of networks it serves. After a restart it knows all peers again within a"
                    + " minute."
        },
        mixinStandardHelpOptions = true,
        subcommands = TrackerNetworksCommand.class,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling tracker                          for this machine only, at port 7070",
            "  kindling tracker --listen 0.0.0.0:7070    for all networks and machines",
            "  kindling tracker --listen 127.0.0.1:0     at a free port, which is printed",
            "  kindling tracker --only village/network.spec --data t   for one network only",
            "  kindling tracker --listen 10.0.0.1:7070 --cluster 10.0.0.1,10.0.0.2,10.0.0.3 --cluster-secret FILE   in a cluster of three",
            "  kindling tracker networks --data t        list the networks it knows"
        })
public final class TrackerCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--listen",
            defaultValue = "127.0.0.1:7070",
            paramLabel = "HOST:PORT",
            description = "Address to listen at; port 0 selects a free port (default: ${DEFAULT-VALUE}).")
    private String listen;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Data directory for the tracker's key, by which peers recognise it, and the list of networks it"
                            + " serves (default: none, with a new key at each start).")
    private @Nullable Path data;

    /** Rationale: a tracker serves no files, and the temporary directory may be read-only. */
    private static final FileSystemOptions WITHOUT_FILE_CACHE =
            new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);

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

    @Mixin
    private CertificateOption certificate;

    @Mixin
    private ProxyOption proxies;

    @Mixin
    private ClusterOption cluster;

    @Mixin
    private VerboseOption verbosity;

    @Option(names = "--json", description = "Print one JSON object when ready.")
    private boolean isJson;

    @Override
    public void run() {
        verbosity.apply();
        HostPort at = HostPort.parse(listen, "--listen");
        HostPort adminAt = admin == null ? null : HostPort.parse(admin, "--admin");
        Printer printer = new Printer(spec);
        Choice whitelist = only == null ? null : whitelist(only);
        ClusterOptions clusterOptions = cluster.options();
        Blocklist blocklist = Blocklist.read(blocklists);
        try (TrackerAdministration administration = TrackerAdministration.of(data, whitelist)) {
            administration.served().block(blocklist.torrents());
            if (!blocklists.isEmpty()) {
                printer.message(blocklist.describe());
            }
            run(administration, clusterOptions, at, adminAt, printer);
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
            ClusterOptions clusterOptions,
            HostPort at,
            @Nullable HostPort adminAt,
            Printer printer) {
        ShutdownSignal.prepare();
        Vertx vertx =
                Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setFileSystemOptions(WITHOUT_FILE_CACHE));
        try {
            TrackerOptions options = certificate
                    .in(proxies.in(options()))
                    .with(clusterOptions)
                    .serving(administration.served())
                    .listeningOn(at.host(), at.port());
            Tracker tracker = Await.result(Tracker.start(vertx, options), "the tracker did not start");
            Optional<TrackerAdministration.Opened> opened = administer(administration, tracker, adminAt);
            administration.storeRequested(printer);
            HangupSignal.handle(() -> reload(administration, tracker, printer));
            Optional<Stopper> watch = Optional.ofNullable(data)
                    .map(directoryPath -> new StopRequest(directoryPath).watch(ShutdownSignal::stop));
            announce(tracker, opened, printer);
            printer.message(administration.describe());
            printer.message(
                    "peers use it with: kindling peer --network SPEC --tracker " + tracker.url() + " --data DIR");
            scope(TrackerUrl.parse(tracker.url()), at.host()).ifPresent(printer::message);
            ShutdownSignal.await();
            watch.ifPresent(Stopper::stop);
            Await.result(tracker.close(), "the tracker did not stop");
        } catch (StartFailed e) {
            throw failure(e, "--listen", at);
        } finally {
            Await.result(vertx.close(), "the event loops did not stop");
        }
    }

    /** Reads all files again that may change while the tracker runs. */
    private void reload(TrackerAdministration administration, Tracker tracker, Printer printer) {
        if (administration.isStored()) {
            administration.reload(tracker, printer);
        } else if (!certificate.isGiven() && blocklists.isEmpty()) {
            printer.message("SIGHUP: nothing to read again without --data, --blocklist or --tls-certificate");
        }
        if (!blocklists.isEmpty()) {
            block(administration.served(), tracker, printer);
        }
        try {
            Await.result(tracker.renewCertificate(), "the old certificate stays")
                    .ifPresent(description -> printer.message("SIGHUP: " + description));
        } catch (StartFailed invalid) {
            printer.message("SIGHUP: " + invalid.getMessage());
        }
    }

    private void block(ServedNetworks served, Tracker tracker, Printer printer) {
        try {
            Blocklist blocklist = Blocklist.read(blocklists);
            Await.result(tracker.block(served, blocklist.torrents()), "the tracker did not take over its blocklist");
            printer.message("SIGHUP: " + blocklist.describe());
        } catch (CommandFailed | StartFailed invalid) {
            printer.message("SIGHUP: the old blocklist stays: " + invalid.getMessage());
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

    /** From where the URL can be used; empty if it works everywhere. */
    static Optional<String> scope(TrackerUrl url, String listening) {
        if (!url.isOnThisMachine()) {
            return IpAddress.parse(url.host())
                    .filter(address -> !address.isPublic())
                    .map(address -> "from outside this network, replace " + address.text()
                            + " by the public address whose port " + url.port() + " leads here");
        }
        boolean isWildcard =
                IpAddress.parse(listening).filter(IpAddress::isUnspecified).isPresent();
        return Optional.of(
                isWildcard
                        ? "this machine has no network address yet; others use its later one in place of " + url.host()
                        : "only for this machine; for others, start it with --listen 0.0.0.0:" + url.port());
    }

    private record Started(String tracker, Optional<String> udp, Optional<String> admin, Optional<Path> adminToken) {}

    private void announce(Tracker tracker, Optional<TrackerAdministration.Opened> administration, Printer printer) {
        if (isJson) {
            printer.json(new Started(
                    tracker.url(),
                    tracker.udpUrl(),
                    administration.map(TrackerAdministration.Opened::url),
                    administration.map(TrackerAdministration.Opened::token)));
            return;
        }
        printer.line("tracker at " + tracker.url());
        printer.line("BitTorrent clients announce to " + tracker.url() + "/announce"
                + tracker.udpUrl().map(url -> " or " + url).orElse(""));
        administration.ifPresent(at -> printer.line("admin API at " + at.url() + "; the token is in " + at.token()));
    }

    private TrackerOptions options() {
        TrackerOptions standard = TrackerOptions.standard();
        TrackerOptions enabled = isWithoutUdp ? standard.withoutUdp() : standard;
        return data == null ? enabled : enabled.with(TrackerKey.in(data, standard.key()));
    }
}
